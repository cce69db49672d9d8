# A time-out and a retry get past a dead worker.
nodes:
  farm: {kind: client, do: [{call: mill, await: false, reliable: true}]}
  mill: {engine: step_functions, timeout: 30s, retry: 2, do: [{call: registry}]}
  registry: {do: [{effect: payout}]}
scenarios:
  worker-dies:
    faults: [{crash: registry, before: payout}]
    outcome: []
