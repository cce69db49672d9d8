# Ten attempts without a pause are soon over.
channels:
  harvests: {product: kafka_spring}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, do: [{call: registry}]}
  registry: {do: [{effect: payout}]}
scenarios:
  registry-off-for-10s:
    faults: [{down: registry, at: 0s, for: 10s}]
    outcome: [LOST]
