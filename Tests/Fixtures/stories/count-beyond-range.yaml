# Why did votes become 2?
# tally sets votes to 1
# tally crashes
# checks redelivers to tally
# votes becomes 2, outside its range
rows: {votes: {by: order_id, range: [0, 1], in: tally}}
channels: {checks: {kind: topic, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{publish: checks}]}
  tally: {kind: stream, state: kept, guarantee: at_least_once, trigger: checks, do: [{write: votes, add: 1}]}
workflow: {unique: [order_id]}
scenarios: {story: {faults: [{crash: tally, after: work}]}}
