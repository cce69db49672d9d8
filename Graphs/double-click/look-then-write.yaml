# Design (a): the handler looks for an order before it places one. A second request can run between the read and the
# write, and a transaction around the write does not prevent that.
name: look-then-write
summary: The shop checks for an order first. A double click still ships two parcels.
channels:
  parcels: {kind: queue, dlq: true, redrive: warehouse-team}
nodes:
  browser: {kind: client, do: [{call: shop, retry: 3}]}
  shop:
    concurrency: 10
    do:
      - {read: order, row: cart_id, found: [{stop: already placed}]}
      - {compute: price, takes: 50ms}
      - tx:
          - {write: order, row: cart_id}
          - {send: parcels}
  warehouse: {trigger: parcels, do: [{effect: parcel, key: order_id}]}
expect: {once: [{parcel: cart_id}]}
allow:
  - {rule: HW212, on: shop, because: This design is here to show the race.}

scenarios:
  slow-second-click:
    summary: The second request finds the order and stops. This is the case that everybody tests.
    load: {count: 2, every: 1s, same: [cart_id]}
    result: done
    effects: {order: 1, parcel: 1}
    outcome: []
  double-click:
    summary: Both requests read before either writes. Nothing has to fail.
    load: {count: 2, every: 5ms, same: [cart_id]}
    result: done
    effects: {order: 2, parcel: 2}
    outcome: [DUP, STALE]
