# The hold covers the whole poll.
horizon: 1h
channels:
  grades: {product: kafka, partitions: 1}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: {grades: {batch: 5, window: 1s, commit: batch}}, latency: 80s, instances: 2, do: [{effect: certificate}]}
scenarios:
  calm:
    load: {count: 5, every: 1ms}
    faults: []
    outcome: [DUP, STUCK]
