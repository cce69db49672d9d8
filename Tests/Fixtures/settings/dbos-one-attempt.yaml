# Nothing is retried unless asked for.
nodes:
  farm: {kind: client, do: [{call: mill, await: false, reliable: true}]}
  mill: {engine: dbos, do: [{write: file}, {call: registry}]}
  registry: {do: [{effect: payout}]}
scenarios:
  registry-off-for-2s:
    faults: [{down: registry, at: 0s, for: 2s}]
    outcome: [SAGA]
