# Why does the work survive?
# checks stores the message of web
# tally sets votes to 1
# tally crashes
# votes was not committed, and goes back to 0
# the message waits in checks for 1s
# checks delivers to tally again
# tally sets votes to 1, 11s after the start
# result: done, and web was told ok
rows: {votes: {by: order_id, range: [0, 2], in: tally}}
channels: {checks: {kind: topic, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{publish: checks}]}
  tally: {kind: stream, trigger: checks, do: [{write: votes, add: 1}]}
expect: {ends: {votes: [1]}}
workflow: {unique: [order_id]}
scenarios: {story: {faults: [{crash: tally, after: work}]}}
