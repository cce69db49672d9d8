# The record of a failed run starts another.
channels:
  containers: {product: sqs, lease: 10m}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, engine: dbos, ack: end, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-1m:
    faults: [{down: registry, at: 0s, for: 1m}]
    outcome: [DUP]
