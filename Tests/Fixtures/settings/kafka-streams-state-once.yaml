# Exactly-once rewinds the state, and a long outage loses no output.
channels: {sales: {product: kafka, key: item}}
nodes:
  till: {kind: client, do: [{publish: sales}]}
  counter: {engine: kafka_streams, guarantee: exactly_once, trigger: sales, do: [{write: count}, {publish: totals}]}
  board: {trigger: totals, do: [{write: row}]}
scenarios:
  dies:
    faults: [{crash: counter, after: count}]
    outcome: []
  dies-at-the-commit:
    faults: [{crash: counter, during: checkpoint, restart: 30m}]
    outcome: []
  stopped-in-the-transaction:
    faults: [{pause: counter, after: totals, for: 20s}]
    outcome: []
