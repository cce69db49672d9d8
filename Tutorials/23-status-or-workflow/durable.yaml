name: tickets
summary: An order is charged once, and marked as done.
rows:
  order: {by: order_id, states: [new, done], initial: new}
channels:
  orders: {kind: queue, dlq: true, redrive: shop-team}
nodes:
  web: {kind: client, do: [{send: orders}]}
  worker:
    trigger: orders
    instances: 2
    work: durable
    do:
      - {effect: charge, key: order_id}
      - {write: order, to: done}
expect:
  once: [charge]
  ends: {order: [done]}
