# A reported failure uses up no delivery.
horizon: 10m
channels:
  harvests: {product: rabbitmq, max_deliveries: 1}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, do: [{effect: payout}]}
scenarios:
  always-fails:
    faults: [{poison: mill/payout}]
    outcome: [STUCK]
  dies-before:
    faults: [{crash: mill, before: payout}]
    outcome: [LOST]
