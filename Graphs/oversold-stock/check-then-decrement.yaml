# Design (a): the decrement is atomic, but the check is a statement of its own. Two buyers both see the last item.
name: check-then-decrement
summary: Two buyers pass the check for the last item, and the stock falls below zero.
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
          - {write: stock, add: -1}
          - {send: orders}
  warehouse: {trigger: orders, instances: 2, do: [{effect: parcel, key: order_id}]}

scenarios:
  one-after-the-other:
    load: {count: 2, every: 1s, same: [product_id]}
    result: done
    effects: {parcel: 1}
    outcome: []
  two-at-once:
    summary: The second buyer reads before the first has written.
    load: {count: 2, every: 5ms, same: [product_id]}
    result: done
    effects: {parcel: 2}
    outcome: [STATE]
