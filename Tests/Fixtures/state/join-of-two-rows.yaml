# check: FAIL LOST rowExpired
# Each side has a row of its own.
rows:
  order: {by: order_id, states: [seen], in: matcher, expires: 5m}
  payment: {by: order_id, states: [seen], in: matcher, expires: 5m}
channels:
  orders: {kind: topic, key: order_id, dlq: true, redrive: shop}
  payments: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{publish: payments}]}
  matcher:
    kind: stream
    handlers:
      orders: [{write: order, to: seen}, {read: payment, found: [{effect: parcel, key: order_id}]}]
      payments: [{write: payment, to: seen}, {read: order, missing: [{stop: early}]}, {effect: parcel, key: order_id}]
workflow: {unique: [order_id]}
expect: {once: [parcel]}
