# Design (a): the job keeps the first half of a pair for five minutes. Its clock is the append time of its records, so
# the window limits how late `billing` may be, and not how long the job may be down.
name: short-window
summary: Orders and payments are joined within five minutes. A payment that comes later ships nothing.
rows:
  pair: {by: order_id, states: [ordered, paid], in: matcher, expires: 5m}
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

scenarios:
  calm: {result: done, outcome: []}
  matcher-is-down:
    summary: The job catches up by the times of its records, which are milliseconds apart.
    faults: [{crash: matcher, at: 1s, restart: 10m}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
  billing-is-down:
    summary: The payment comes ten minutes after its order, which the job has forgotten. Nothing reports an error.
    faults: [{crash: billing, before: charge, restart: 10m}]
    result: partial
    effects: {charge: 1, parcel: 0}
    outcome: [LOST]
