# Design (b): a queue at the entry, the same calls below. The queue delivers the order up to three times, so one
# reliable trigger covers the whole call tree. Any failure repeats all of it, so all of it must be idempotent.
name: queue-entry
summary: Checkout behind a queue. Retries come for free, and so does every duplicate that a key does not stop.
channels:
  orders: {kind: queue, lease: 10s, max_deliveries: 3, dlq: true, redrive: team-orders}
nodes:
  web: {kind: client, do: [{send: orders, key: order_id}]}
  shop:
    team: orders
    trigger: orders                     # acknowledged after the work, redelivered when the lease ends
    do:
      - {call: stock, timeout: 2s, key: order_id}
      - {call: pay, timeout: 2s, key: order_id}
      - {call: ship, timeout: 2s, key: order_id}
      - {write: order, key: order_id}
  stock: {team: stock, do: [{write: reserved, key: order_id}]}
  pay: {team: payments, do: [{effect: charged}]}          # the one effect without `key: order_id`
  ship: {team: shipping, do: [{effect: shipment, key: order_id}]}
workflow: {start: web, core: [shop, stock, pay, ship], must_complete: true}
expect:
  once: [charged, shipment]
  all_or_none: [[reserved, charged, shipment]]

scenarios:
  calm: {result: done, outcome: []}
  payment-dies-after-charging:
    summary: The second delivery repeats all calls. Only the charge has no key. Add one and run again.
    faults: [{crash: pay, after: work}]
    result: done
    effects: {reserved: 1, charged: 2, shipment: 1}
    outcome: [DUP]
  shop-dies-before-paying:
    summary: The second delivery repeats the reservation, its key deduplicates it, and the order completes.
    faults: [{crash: shop, after: stock}]
    result: done
    effects: {reserved: 1, charged: 1, shipment: 1}
    outcome: []
  shop-sleeps-beyond-its-lease:
    summary: A zombie. Its lease expires, the queue redelivers, and both deliveries charge.
    faults: [{pause: shop, before: pay, for: 15s}]
    result: done
    effects: {reserved: 1, charged: 2, shipment: 1}
    outcome: [DUP]
  shipping-is-down-for-15-seconds:
    summary: Shipping is back for the third delivery, so the order completes. Without a key each delivery charges.
    faults: [{down: ship, at: 0s, for: 15s}]
    result: done
    effects: {reserved: 1, charged: 3, shipment: 1}
    outcome: [DUP]
  shipping-is-down-for-ten-minutes:
    summary: All three deliveries charge and fail. The order is dead-lettered half done, until it is redriven.
    faults: [{down: ship, at: 0s, for: 10m}]
    result: parked
    effects: {reserved: 1, charged: 3, shipment: 0}
    outcome: [DUP, PARKED, SAGA]

allow:
  - {rule: HW202, on: pay, because: "left out to show it; the queue makes a second call certain over time"}
  - {rule: HW403, because: "a parked order keeps what it reserved and charged; only an undo would give it back"}
