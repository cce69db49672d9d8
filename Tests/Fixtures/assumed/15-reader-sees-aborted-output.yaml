# The Java consumer reads aborted records by default. After a restart of the job it gets the fare twice, at two offsets.
channels:
  trips: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  fares: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
nodes:
  car: {kind: client, do: [{publish: trips}]}
  pricing: {engine: flink, checkpoint: 10s, guarantee: exactly_once, trigger: trips, do: [{publish: fares}]}
  books: {trigger: fares, work: transactional, do: [{write: revenue}]}
max_outage: 5m
expect:
  once: [revenue]
  tolerate: [{anomaly: DUP, of: revenue, under: [duplicate], because: each trip is published once}]
