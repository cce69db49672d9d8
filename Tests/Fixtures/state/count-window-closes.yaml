# check: FAIL LOST rowExpired
# A late vote begins a new count.
rows:
  votes: {by: order_id, range: [0, 3], in: tally, expires: 5m}
channels:
  checks: {kind: topic, key: order_id, dlq: true, redrive: shop}
  results: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  checker:
    kind: client
    do: [{publish: checks, event: fraud}, {publish: checks, event: stock}, {publish: checks, event: details}]
  tally:
    kind: stream
    guarantee: exactly_once
    work: idempotent
    trigger: checks
    do: [{write: votes, add: 1}, {read: votes, is: {3: [{publish: results, event: accepted}]}}]
workflow: {unique: [order_id]}
expect: {once: [accepted]}
