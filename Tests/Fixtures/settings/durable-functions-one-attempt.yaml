# Nothing is retried unless asked for.
nodes:
  clinic: {kind: client, do: [{call: desk, await: false, reliable: true}]}
  desk: {engine: durable_functions, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  registry-off-for-2s:
    faults: [{down: registry, at: 0s, for: 2s}]
    outcome: [SAGA]
