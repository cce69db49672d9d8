# The lease covers the whole batch.
channels:
  containers: {product: sqs, lease: 3m}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, kind: function, latency: 8s, do: [{effect: permit}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: []
