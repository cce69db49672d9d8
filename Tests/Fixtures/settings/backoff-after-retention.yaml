# The record expires while it waits.
channels:
  referrals: {kind: queue, retention: 10m, backoff: 1h}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, do: [{call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  registry-off-for-1m:
    faults: [{down: registry, at: 0s, for: 1m}]
    outcome: [LOST]
