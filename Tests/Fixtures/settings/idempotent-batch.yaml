# Records that come again are recognised.
channels:
  containers: {product: sqs, dlq: true}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, kind: function, work: idempotent, instances: 2, do: [{effect: permit}]}
scenarios:
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: customs/permit, nth: 3}]
    outcome: [PARKED]
  dies-before-the-third:
    load: {count: 5, every: 1ms}
    faults: [{crash: customs, before: permit, nth: 3}]
    outcome: []
