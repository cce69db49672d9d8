# Design (b): the database tests and writes in one statement, as a unique index on the cart does. The request that
# loses places nothing.
name: unique-insert
summary: The order is written only if it is still missing. A double click ships one parcel.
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
          - {write: order, row: cart_id, if: unchanged, else: [{stop: already placed}]}
          - {send: parcels}
  warehouse: {trigger: parcels, do: [{effect: parcel, key: order_id}]}
expect: {once: [{parcel: cart_id}], rides_out: 1h}

scenarios:
  slow-second-click:
    summary: The second request finds the order and stops. This is the case that everybody tests.
    load: {count: 2, every: 1s, same: [cart_id]}
    result: done
    effects: {order: 1, parcel: 1}
    outcome: []
  double-click:
    summary: Both requests read before either writes, and the second write is refused.
    load: {count: 2, every: 5ms, same: [cart_id]}
    result: done
    effects: {order: 1, parcel: 1}
    outcome: []
