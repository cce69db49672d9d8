# A topic without a subscriber keeps nothing.
channels:
  grades: {product: pubsub, dlq: rejects}
  rejects: {product: pubsub}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [LOST]
