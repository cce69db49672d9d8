# Without a time-out a dead worker is never noticed.
nodes:
  hotel: {kind: client, do: [{call: cashier, await: false, reliable: true}]}
  cashier: {engine: step_functions, do: [{call: registry}]}
  registry: {do: [{effect: bill}]}
scenarios:
  worker-dies:
    faults: [{crash: registry, before: bill}]
    outcome: [STUCK]
