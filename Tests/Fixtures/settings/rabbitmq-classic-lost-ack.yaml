# An acknowledgement that is lost brings the record back.
channels:
  harvests: {product: rabbitmq_classic}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, instances: 2, do: [{effect: payout}]}
scenarios:
  ack-lost:
    faults: [{drop: mill -> harvests}]
    outcome: [DUP]
  delivery-lost:
    faults: [{drop: harvests -> mill}]
    outcome: []
