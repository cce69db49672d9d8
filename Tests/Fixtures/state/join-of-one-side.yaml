# check: FAIL LOST skipped
# The job can read the payment before the order, although that was stored first.
rows:
  pair: {by: order_id, states: [ordered, paid], in: matcher}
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
expect: {eventually: [parcel]}
