# A run is judged after its waits, also without a limit.
channels:
  grades: {kind: queue, backoff: [1m, 2d]}
nodes:
  school: {kind: client, do: [{send: grades}]}
  office: {trigger: grades, do: [{call: registry}]}
  registry: {do: [{effect: certificate}]}
scenarios:
  registry-off-for-5m:
    faults: [{down: registry, at: 0s, for: 5m}]
    outcome: []
