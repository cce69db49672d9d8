# check: FAIL STATE consequenceMissing
# The row ends as `paid`, but it had expired as `ordered`.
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
      payments: [{read: pair, is: {missing: [{write: pair, to: paid}], ordered: [{effect: parcel, key: order_id}]}}]
workflow: {unique: [order_id]}
expect: {at_most_once: [parcel], implies: [{if: {pair: ordered}, then: parcel}]}
