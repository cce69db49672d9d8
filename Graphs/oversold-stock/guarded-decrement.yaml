# Design (b): the decrement has the condition, as `UPDATE … SET n = n - 1 WHERE n > 0` does. The read only saves work.
name: guarded-decrement
summary: The check and the decrement are one statement, so the last item is sold once.
rows:
  stock: {by: product_id, range: [0, 1], initial: 1}
channels:
  orders: {kind: queue, dlq: true, redrive: warehouse-team}
nodes:
  buyer: {kind: client, do: [{call: shop, retry: 3}]}
  shop:
    instances: 2
    do:
      - {read: stock, is: {0: [{stop: sold out}]}}
      - {compute: price, takes: 50ms}
      - tx:
          - {write: stock, from: [1], add: -1, else: [{stop: sold out}]}
          - {send: orders}
  warehouse: {trigger: orders, instances: 2, do: [{effect: parcel, key: order_id}]}
expect: {rides_out: 5m}

scenarios:
  one-after-the-other:
    load: {count: 2, every: 1s, same: [product_id]}
    result: done
    effects: {parcel: 1}
    outcome: []
  two-at-once:
    summary: Both buyers pass the check, and the second decrement is refused.
    load: {count: 2, every: 5ms, same: [product_id]}
    result: done
    effects: {parcel: 1}
    outcome: []
