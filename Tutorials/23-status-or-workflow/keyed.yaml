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
      - {effect: charge, key: order_id}
      - {write: order, to: done}
  sweeper:
    trigger: every 1m
    do:
      - scan: order
        in: [charging]
        older: 5m
        do: [{tx: [{write: order, from: [charging], to: new, else: [{stop: moved on}]}, {send: orders}]}]
expect:
  once: [charge]
  ends: {order: [done]}
