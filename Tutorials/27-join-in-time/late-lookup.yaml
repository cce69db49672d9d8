# A payment that finds no order is looked up.
name: paid-orders
summary: A stream job joins orders with their payments.
max_outage: 3d                          # the topics keep a record for seven days
rows:
  pair: {by: order_id, states: [ordered], in: matcher, expires: 5m}
channels:
  orders: {kind: topic, key: order_id, dlq: true, redrive: shop}
  payments: {kind: topic, key: order_id, dlq: true, redrive: shop}
  unmatched: {kind: topic, key: order_id, dlq: true, redrive: shop}
  matches: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{effect: charge, key: order_id}, {publish: payments}]}
  matcher:
    kind: stream
    handlers:
      orders:
        - {write: pair, to: ordered}
      payments:
        - {read: pair, is: {missing: [{publish: unmatched}], ordered: [{publish: matches}]}}
  resolver: {trigger: unmatched, do: [{compute: look_up_order}, {publish: matches}]}
  shipping: {trigger: matches, do: [{effect: parcel, key: order_id}]}
workflow: {start: web, unique: [order_id]}
expect:
  eventually: [charge, parcel]
