# Output that never arrives is not sent again.
channels:
  grades: {kind: topic}
  results: topic
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, kind: stream, engine: flink, checkpoint: 10s, guarantee: exactly_once, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: certificate}]}
scenarios:
  hangs:
    faults: [{pause: office, during: checkpoint, for: 20m}]
    outcome: [LOST]
