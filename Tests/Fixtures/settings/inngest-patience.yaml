# The engine decides how long a refused call is tried.
nodes:
  port: {kind: client, do: [{call: customs, await: false, reliable: true}]}
  customs: {engine: inngest, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: permit}]}
scenarios:
  registry-off-for-3m:
    faults: [{down: registry, at: 0s, for: 3m}]
    outcome: []
  registry-off-for-6m:
    faults: [{down: registry, at: 0s, for: 6m}]
    outcome: [SAGA]
