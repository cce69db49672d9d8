# Why was the work of join lost?
# pay crashes and is down for 10m
# join.orders writes order
# the lease expires and orders redelivers
# the 5m window has closed, so join forgets order
# join.payments finds no row in order
# order has expired, and parcel never happens
rows: {order: {by: order_id, in: join, expires: 5m}}
channels:
  orders: {kind: topic, dlq: true, redrive: ops}
  payments: {kind: topic, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  pay: {trigger: orders, do: [{publish: payments}]}
  join:
    kind: stream
    handlers:
      orders: [{write: order}]
      payments: [{read: order, found: [{effect: parcel, key: order_id}], missing: [{write: order}]}]
expect: {once: [parcel]}
scenarios: {story: {faults: [{crash: pay, before: work, restart: 10m}]}}
