# The run goes on, and its record returns to join it.
channels:
  grades: {product: sqs, lease: 5m}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, engine: dbos, ack: end, do: [{effect: certificate}, {wait: 1m}]}
scenarios:
  dies-after:
    faults: [{crash: office, after: certificate}]
    outcome: []
