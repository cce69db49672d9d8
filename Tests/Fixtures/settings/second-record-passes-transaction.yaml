# A second record has a new id.
channels:
  harvests: {product: servicebus}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, work: transactional, do: [{write: payout}]}
scenarios:
  confirmation-lost:
    faults: [{drop: harvests -> farm}]
    outcome: [DUP]
