# check: PASS
# Either side can come first.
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
      orders: [{read: pair, is: {missing: [{write: pair, to: ordered}], paid: [{effect: parcel, key: order_id}]}}]
      payments: [{read: pair, is: {missing: [{write: pair, to: paid}], ordered: [{effect: parcel, key: order_id}]}}]
workflow: {unique: [order_id]}
expect: {eventually: [parcel]}
