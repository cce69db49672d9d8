# Another instance answers.
channels:
  harvests: {product: sns_http}
nodes:
  farm: {kind: client, do: [{publish: harvests}]}
  mill: {trigger: harvests, instances: 2, do: [{effect: payout}]}
scenarios:
  one-off:
    faults: [{down: mill/1, for: 1h}]
    outcome: []
  one-never-returns:
    faults: [{crash: mill/1, before: payout, restart: never}]
    outcome: []
