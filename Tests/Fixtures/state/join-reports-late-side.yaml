# check: PASS
# The design has a branch for a payment without its order.
rows:
  pair: {by: order_id, states: [ordered, paid], in: matcher, expires: 5m}
channels:
  orders: {kind: topic, key: order_id, dlq: true, redrive: shop}
  payments: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{publish: payments}]}
  matcher:
    kind: stream
    handlers:
      orders: [{write: pair, to: ordered}]
      payments: [{read: pair, found: [{effect: parcel, key: order_id}], missing: [{effect: alert, key: order_id}]}]
workflow: {unique: [order_id]}
expect: {once: [parcel]}
