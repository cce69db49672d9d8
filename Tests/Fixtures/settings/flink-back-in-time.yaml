# The transaction is committed after the restart.
channels:
  containers: {kind: topic}
  results: topic
nodes:
  port: {kind: client, do: [{publish: containers}]}
  customs: {trigger: containers, kind: stream, engine: flink, checkpoint: 10s, guarantee: exactly_once, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: permit}]}
scenarios:
  dies:
    faults: [{crash: customs, during: checkpoint, restart: 10m}]
    outcome: []
