# Dead letters keep what failed.
channels:
  containers: {product: lambda_async, dlq: true}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, kind: function, do: [{effect: permit}]}
scenarios:
  always-fails:
    faults: [{poison: customs/permit}]
    outcome: [PARKED]
  dies-before:
    faults: [{crash: customs, before: permit}]
    outcome: []
