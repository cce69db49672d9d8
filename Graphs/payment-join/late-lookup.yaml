# Design (c): the window is only the fast path. A payment that finds no order goes to a topic of its own, and a service
# looks the order up where it is stored for good.
name: late-lookup
summary: The window stays short, and a payment without its order is looked up instead of dropped.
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
  rides_out: 1h

scenarios:
  calm: {result: done, outcome: []}
  matcher-is-down:
    summary: The job catches up by the times of its records, which are milliseconds apart.
    faults: [{crash: matcher, at: 1s, restart: 10m}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
  billing-is-down:
    summary: The window has closed, so the resolver makes the match.
    faults: [{crash: billing, before: charge, restart: 10m}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
  billing-is-down-for-a-weekend:
    summary: Only the retention of the topics, seven days, limits the outage.
    faults: [{crash: billing, before: charge, restart: 2d}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
  the-resolver-dies-too:
    summary: The late payment is in a topic, so it is delivered again.
    faults: [{crash: billing, before: charge, restart: 10m}, {crash: resolver, after: look_up_order}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
