# A reader that was never up begins at the end.
channels:
  grades: {product: rabbitmq_stream}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  office-off-for-1m:
    faults: [{down: office, at: 0s, for: 1m}]
    outcome: [LOST]
  dies-before:
    faults: [{crash: office, before: certificate}]
    outcome: []
  calm:
    faults: []
    outcome: []
