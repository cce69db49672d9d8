# The waits are 10, 30 and 90 seconds.
channels:
  referrals: {kind: queue, max_deliveries: 4, backoff: 10s, factor: 3}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, do: [{call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  registry-off-for-125s:
    faults: [{down: registry, at: 0s, for: 125s}]
    outcome: []
  registry-off-for-135s:
    faults: [{down: registry, at: 0s, for: 135s}]
    outcome: [LOST]
