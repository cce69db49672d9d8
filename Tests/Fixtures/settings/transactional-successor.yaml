# Instances share what they remember.
channels:
  grades: {kind: queue}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, instances: 2, work: transactional, do: [{write: certificate}]}
scenarios:
  one-hangs-for-2m:
    faults: [{pause: office/1, before: certificate, for: 2m}]
    outcome: []
  dies-after-the-work:
    faults: [{crash: office/1, after: work, restart: never}]
    outcome: []
