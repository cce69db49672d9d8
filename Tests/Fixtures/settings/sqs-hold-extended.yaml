# The lease is renewed for a living reader only.
channels:
  grades: {product: sqs, max_hold: 10m}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, latency: 2m, instances: 2, do: [{effect: certificate}]}
scenarios:
  calm:
    faults: []
    outcome: []
  one-hangs-for-2m:
    faults: [{pause: office/1, before: certificate, for: 2m}]
    outcome: [DUP]
  one-hangs-for-5s:
    faults: [{pause: office/1, before: certificate, for: 5s}]
    outcome: []
  one-never-returns:
    faults: [{crash: office/1, before: certificate, restart: never}]
    outcome: []
