# State that is kept can remember its records.
channels: {sales: {product: kafka, key: item}}
nodes:
  till: {kind: client, do: [{publish: sales}]}
  counter: {engine: kafka_streams, trigger: sales, do: [{tx: [{write: count}, {write: sum}]}]}
scenarios:
  dies-within:
    faults: [{crash: counter, after: count}]
    outcome: []
  dies-before-the-commit:
    faults: [{crash: counter, at: 10s}]
    outcome: []
