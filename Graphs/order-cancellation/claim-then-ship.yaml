# Design (b): the warehouse moves the order to `packing` before it ships, and only one of the two can leave `placed`.
# The claim also accepts `packing`, so that a retry after a crash continues. The key prevents a second parcel.
name: claim-then-ship
summary: The warehouse claims the order first, so it is never both shipped and refunded.
rows:
  order: {by: order_id, states: [placed, cancelled, packing, shipped], initial: placed}
channels:
  orders: {kind: queue, dlq: true, redrive: warehouse-team}
nodes:
  # The customer's app retries for six minutes. Nothing else finishes a cancellation that crashed before its refund.
  customer: {kind: client, do: [{send: orders}, {wait: 10s}, {call: shop.cancel, retry: 3, backoff: [1s, 1m, 5m]}]}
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
      - {write: order, from: [placed, packing], to: packing, else: [{stop: cancelled or shipped}]}
      - {compute: pack, takes: 5s}
      - {effect: parcel, key: order_id}
      - {write: order, from: [packing], to: shipped, else: []}
expect:
  ends: {order: [cancelled, shipped]}
  exclusive: [[parcel, refund]]
  implies: [{if: {order: shipped}, then: parcel}]
  rides_out: 5m

scenarios:
  shipped-first: {result: done, effects: {parcel: 1, refund: 0}, outcome: []}
  cancelled-while-packing:
    summary: The warehouse is held up after its claim, and the cancellation is refused.
    faults: [{pause: warehouse, before: pack, for: 15s}]
    result: done
    effects: {parcel: 1, refund: 0}
    outcome: []
