# check: INCOMPLETE
# Two votes accept nothing, whether or not the first has expired. Nor is the first a claim of the second.
rows:
  votes: {by: order_id, range: [0, 3], in: tally, expires: 5m}
channels:
  checks: {kind: topic, key: order_id, dlq: true, redrive: shop}
  results: {kind: topic, key: order_id, dlq: true, redrive: shop}
nodes:
  checker:
    kind: client
    do: [{publish: checks, event: fraud}, {publish: checks, event: stock}]
  tally:
    kind: stream
    guarantee: exactly_once
    work: idempotent
    trigger: checks
    do: [{read: votes, is: {2: [{publish: results, event: accepted}]}}, {write: votes, add: 1}]
workflow: {unique: [order_id]}
expect: {once: [accepted]}
