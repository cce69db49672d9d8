# A new query begins at the newest record.
channels:
  grades: {product: kafka}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, kind: stream, engine: spark, do: [{effect: certificate}]}
scenarios:
  office-off-for-1m:
    faults: [{down: office, at: 0s, for: 1m}]
    outcome: [LOST]
