# Nobody claims, but a reader that was off reads on.
channels:
  grades: {product: redis_stream, start: earliest}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, instances: 2, do: [{effect: certificate}]}
scenarios:
  one-never-returns:
    faults: [{crash: office/1, before: certificate, restart: never}]
    outcome: [STUCK]
  office-off-for-10m:
    faults: [{down: office, at: 0s, for: 10m}]
    outcome: []
  cut-off-for-10m:
    faults: [{partition: [grades, office], at: 0s, for: 10m}]
    outcome: []
  one-hangs-for-10m:
    faults: [{pause: office/1, before: certificate, for: 10m}]
    outcome: []
