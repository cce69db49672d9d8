# A failure parks, a crash does not.
channels:
  grades: {product: bullmq}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [PARKED]
  dies-before:
    faults: [{crash: office, before: certificate}]
    outcome: []
