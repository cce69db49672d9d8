# A living reader has no limit.
channels:
  referrals: {product: rabbitmq_classic}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, latency: 40m, instances: 2, do: [{effect: letter}]}
scenarios:
  calm:
    faults: []
    outcome: []
