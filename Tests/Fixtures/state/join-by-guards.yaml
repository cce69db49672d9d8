# check: FAIL LOST rowExpired
# The late side passes the guard that should have refused it.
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
    work: idempotent
    handlers:
      orders: [{write: pair, from: [missing, ordered], to: ordered, else: [{effect: parcel, key: order_id}]}]
      payments: [{write: pair, from: [missing, paid], to: paid, else: [{effect: parcel, key: order_id}]}]
workflow: {unique: [order_id]}
expect: {once: [parcel]}
