# check: PASS
# After a rewind the other side can make the match. The first then owes no output.
max_outage: 1m
rows:
  pair: {by: order_id, states: [ordered, paid], in: matcher}
channels:
  orders: {kind: topic, key: order_id, dlq: true, redrive: shop}
  payments: {kind: topic, key: order_id, dlq: true, redrive: shop}
  matches: {kind: topic}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: orders, do: [{publish: payments}]}
  matcher:
    engine: flink
    guarantee: exactly_once
    checkpoint: 10s
    handlers:
      orders: [{read: pair, is: {missing: [{write: pair, to: ordered}], paid: [{publish: matches}]}}]
      payments: [{read: pair, is: {missing: [{write: pair, to: paid}], ordered: [{publish: matches}]}}]
workflow: {unique: [order_id]}
expect: {eventually: [matches], never: [LOST]}
