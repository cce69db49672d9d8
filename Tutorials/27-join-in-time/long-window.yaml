# The job keeps the first half of a pair for a day.
name: paid-orders
summary: A stream job joins orders with their payments.
max_outage: 3d                          # the topics keep a record for seven days
rows:
  pair: {by: order_id, states: [ordered, paid], in: matcher, expires: 1d}
channels:
  orders: {kind: topic, key: order_id, dlq: true, redrive: shop}
  payments: {kind: topic, key: order_id, dlq: true, redrive: shop}
  matches: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{effect: charge, key: order_id}, {publish: payments}]}
  matcher:
    kind: stream
    handlers:
      orders:
        - {read: pair, is: {missing: [{write: pair, to: ordered}], paid: [{publish: matches}]}}
      payments:
        - {read: pair, is: {missing: [{write: pair, to: paid}], ordered: [{publish: matches}]}}
  shipping: {trigger: matches, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, unique: [order_id]}
expect:
  eventually: [charge, parcel]
