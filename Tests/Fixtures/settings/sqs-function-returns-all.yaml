# One failure brings back what was done.
channels:
  harvests: {product: sqs, dlq: true}
nodes:
  farm: {kind: client, do: [{send: harvests}]}
  mill: {trigger: harvests, kind: function, do: [{effect: payout}]}
scenarios:
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: mill/payout, nth: 3}]
    outcome: [DUP, PARKED]
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: mill, before: payout, nth: 3}]
    outcome: [DUP]
