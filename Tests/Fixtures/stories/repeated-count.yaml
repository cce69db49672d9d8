# Why is votes stuck in 2?
# tally sets votes to 1
# tally crashes
# checks redelivers to tally
# tally counts the same work again, so votes is 2
# votes stays in 2
rows: {votes: {by: order_id, range: [0, 2], in: tally}}
channels: {checks: {kind: topic, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{publish: checks}]}
  tally: {kind: stream, state: kept, guarantee: at_least_once, trigger: checks, do: [{write: votes, add: 1}]}
expect: {ends: {votes: [1]}}
workflow: {unique: [order_id]}
scenarios: {story: {faults: [{crash: tally, after: work}]}}
