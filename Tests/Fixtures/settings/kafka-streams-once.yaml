# The transaction is committed after the restart.
channels:
  repairs: {kind: topic}
  results: topic
nodes:
  garage: {kind: client, do: [{publish: repairs}]}
  insurer: {trigger: repairs, kind: stream, engine: kafka_streams, guarantee: exactly_once, do: [{publish: results}]}
  printer: {trigger: results, do: [{effect: refund}]}
scenarios:
  dies:
    faults: [{crash: insurer, during: checkpoint, restart: 1h}]
    outcome: []
