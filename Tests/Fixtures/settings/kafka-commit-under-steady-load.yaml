# Positions are committed while the work goes on.
channels:
  grades: {product: kafka, partitions: 2}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, latency: 2s, do: [{effect: certificate}]}
scenarios:
  calm:
    load: {count: 20, every: 1s}
    faults: []
    outcome: []
