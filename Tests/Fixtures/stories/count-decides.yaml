# Why did accepted and rejected not exclude each other?
# tally sets votes to 1
# tally crashes
# tally counts the same work again, so votes is 2
# tally reads votes: 2
# tally publishes accepted to results
# tally publishes rejected to results as well
rows: {votes: {by: order_id, range: [0, 2], in: tally}}
channels:
  checks: {kind: topic, partitions: 1, dlq: true, redrive: ops}
  results: {kind: topic}
nodes:
  web: {kind: client, do: [{publish: checks, event: pass}, {publish: checks, event: veto}]}
  tally:
    kind: stream
    state: kept
    guarantee: at_least_once
    trigger: checks
    do:
      - {when: pass, write: votes, add: 1}
      - {when: pass, read: votes, is: {2: [{publish: results, event: accepted}]}}
      - {when: veto, publish: results, event: rejected}
expect: {exclusive: [[accepted, rejected]]}
workflow: {unique: [order_id]}
scenarios: {story: {faults: [{crash: tally, after: votes}]}}
