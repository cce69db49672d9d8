# The engine decides how long a refused call is tried.
nodes:
  garage: {kind: client, do: [{call: insurer, await: false, reliable: true}]}
  insurer: {engine: restate, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: refund}]}
scenarios:
  registry-off-for-50m:
    faults: [{down: registry, at: 0s, for: 50m}]
    outcome: []
  registry-off-for-80m:
    faults: [{down: registry, at: 0s, for: 80m}]
    outcome: [PARKED]
