# Design (a): the warehouse reads the status before it ships. The order stays `placed` while it is packed, so a
# cancellation in that time succeeds too.
name: check-then-ship
summary: The warehouse checks the status first, and still ships a cancelled order.
rows:
  order: {by: order_id, states: [placed, cancelled, shipped], initial: placed}
channels:
  orders: {kind: queue, dlq: true, redrive: warehouse-team}
nodes:
  customer: {kind: client, do: [{send: orders}, {wait: 10s}, {call: shop.cancel, retry: 3}]}
  shop:
    instances: 2
    handlers:
      cancel:
        - {write: order, from: [placed, cancelled], to: cancelled, else: [{stop: too late}]}
        - {effect: refund, key: order_id}
  warehouse:
    trigger: orders
    instances: 2
    do:
      - {read: order, is: {cancelled: [{stop: is cancelled}]}}
      - {compute: pack, takes: 5s}
      - {effect: parcel, key: order_id}
      - {write: order, to: shipped}
expect:
  ends: {order: [cancelled, shipped]}
  exclusive: [[parcel, refund]]
  implies: [{if: {order: shipped}, then: parcel}]
allow:
  - {rule: HW212, on: warehouse, because: This design is here to show the race.}

scenarios:
  shipped-first: {result: done, effects: {parcel: 1, refund: 0}, outcome: []}
  cancelled-while-packing:
    summary: The warehouse is held up after its check, and the cancellation arrives.
    faults: [{pause: warehouse, before: pack, for: 15s}]
    result: done
    effects: {parcel: 1, refund: 1}
    outcome: [DIVERGE, STALE]
