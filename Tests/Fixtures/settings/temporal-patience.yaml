# The engine decides how long a refused call is tried.
nodes:
  school: {kind: client, do: [{call: office, await: false, reliable: true}]}
  office: {engine: temporal, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: certificate}]}
scenarios:
  registry-off-for-1m:
    faults: [{down: registry, at: 0s, for: 1m}]
    outcome: []
  registry-off-for-3d:
    faults: [{down: registry, at: 0s, for: 3d}]
    outcome: []
