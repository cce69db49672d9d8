# Design (b): the window is longer than the outages that are planned for. That moves the limit, and the job now keeps
# the orders of a whole day.
name: long-window
summary: The same join with a window of one day. Only a longer outage of billing loses a parcel.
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
    summary: The order is still in the window.
    faults: [{crash: billing, before: charge, restart: 10m}]
    result: done
    effects: {charge: 1, parcel: 1}
    outcome: []
  billing-is-down-for-a-weekend:
    summary: The window closes all the same.
    faults: [{crash: billing, before: charge, restart: 2d}]
    result: partial
    effects: {charge: 1, parcel: 0}
    outcome: [LOST]
