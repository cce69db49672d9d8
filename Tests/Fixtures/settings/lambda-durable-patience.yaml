# The engine decides how long a refused call is tried.
nodes:
  clinic: {kind: client, do: [{call: desk, await: false, reliable: true}]}
  desk: {engine: lambda_durable, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  registry-off-for-20s:
    faults: [{down: registry, at: 0s, for: 20s}]
    outcome: []
  registry-off-for-3m:
    faults: [{down: registry, at: 0s, for: 3m}]
    outcome: [SAGA]
