# Design (a): a chain of calls. Each service waits for everything below it, and only the customer can retry.
name: sync-chain
summary: Checkout as a chain of calls. All must be up at once, and a retry at the top repeats all that is below.
nodes:
  web: {kind: client, do: [{call: shop, timeout: 4s, retry: 1}]}
  shop:
    team: orders
    do:
      - {call: stock, timeout: 3s}      # each timeout is shorter than the one above it,
      - write: order
  stock:
    team: stock
    do:
      - write: reserved                 # but what was done before the call stays done when the call fails
      - {call: pay, timeout: 2s}
  pay:
    team: payments
    do:
      - effect: charged
      - {call: ship, timeout: 1s}
  ship: {team: shipping, do: [{effect: shipment}]}
workflow: {start: web, core: [shop, stock, pay, ship], must_complete: true}
expect:
  once: [charged, shipment]
  all_or_none: [[reserved, charged, shipment]]

scenarios:
  calm: {result: done, outcome: []}
  payment-dies-after-charging:
    summary: Web gets an error and retries. Stock is reserved twice and the card is charged twice.
    faults: [{crash: pay, after: charged}]
    result: done
    effects: {reserved: 2, charged: 2, shipment: 1}
    outcome: [DUP]
  shipping-is-down-for-ten-minutes:
    summary: Both attempts reserve and charge, neither ships. Web gets an error, and nothing is undone.
    faults: [{down: ship, at: 0s, for: 10m}]
    result: partial
    effects: {reserved: 2, charged: 2, shipment: 0}
    outcome: [DUP, ORPHAN, SAGA]
  shipping-is-slow:
    summary: A timeout does not stop the work. Two parcels are shipped after web has given up.
    faults: [{slow: ship, at: 0s, by: 3s, for: 10s}]
    result: partial
    effects: {reserved: 2, charged: 2, shipment: 2}
    outcome: [DUP, ORPHAN]
  shop-dies-before-answering:
    summary: The order is complete, but web never learns that. Only the caller tracks the status, and it gave up.
    faults: [{crash: shop, after: work, restart: 10m}]
    result: done
    effects: {reserved: 1, charged: 1, shipment: 1}
    outcome: [ORPHAN]
  shop-is-down:
    summary: Both attempts are refused. Nothing happened and web knows it, so it is a clean failure.
    faults: [{down: shop, at: 0s, for: 10m}]
    result: refused
    effects: {reserved: 0, charged: 0, shipment: 0}
    outcome: []

allow:
  - {rule: HW101, because: "no queue and no engine remembers the order; queue-entry and durable-orchestrator do"}
  - {rule: HW202, because: "web retries and no effect has a key; a key at each effect would end the DUP, not the SAGA"}
  - {rule: HW301, because: "four hops multiply four availabilities; the chain is the point of this file"}
  - {rule: HW403, because: "nothing takes reserved or charged back; that needs an undo and somebody who remembers it"}
