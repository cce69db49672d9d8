# Three attempts follow each other at once.
channels:
  harvests: {product: pgboss}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, do: [{call: registry}]}
  registry: {do: [{effect: payout}]}
scenarios:
  registry-off-for-20s:
    faults: [{down: registry, at: 0s, for: 20s}]
    outcome: [PARKED]
