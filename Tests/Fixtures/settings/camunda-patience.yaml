# The engine decides how long a refused call is tried.
nodes:
  hotel: {kind: client, do: [{call: cashier, await: false, reliable: true}]}
  cashier: {engine: camunda, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: bill}]}
scenarios:
  registry-off-for-1m:
    faults: [{down: registry, at: 0s, for: 1m}]
    outcome: []
  registry-off-for-2h:
    faults: [{down: registry, at: 0s, for: 2h}]
    outcome: []
