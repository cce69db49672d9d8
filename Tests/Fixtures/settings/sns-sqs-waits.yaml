# The queue of a subscriber keeps its records.
channels:
  grades: {product: sns_sqs, dlq: true}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  office-off-for-2h:
    faults: [{down: office, at: 0s, for: 2h}]
    outcome: []
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [PARKED]
  confirmation-lost:
    faults: [{drop: grades -> school}]
    outcome: [DUP]
