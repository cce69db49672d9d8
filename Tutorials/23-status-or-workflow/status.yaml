name: tickets
summary: An order is charged once, and marked as done.
rows:
  order: {by: order_id, states: [new, charging, done], initial: new}
channels:
  orders: {kind: queue, dlq: true, redrive: shop-team}
nodes:
  web: {kind: client, do: [{send: orders}]}
  worker:
    trigger: orders
    instances: 2
    do:
      - {write: order, from: [new], to: charging, else: [{stop: taken}]}
      - {effect: charge}
      - {write: order, to: done}
expect:
  once: [charge]
  ends: {order: [done]}
