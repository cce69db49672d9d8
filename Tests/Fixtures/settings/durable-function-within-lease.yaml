# The run ends before its record returns.
channels:
  referrals: {product: sqs, lease: 10m}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, engine: lambda_durable, do: [{effect: letter}, {wait: 2m}]}
scenarios:
  calm:
    faults: []
    outcome: []
