# The last attempt comes after three minutes.
channels:
  referrals: {product: lambda_async}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, kind: function, do: [{call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  registry-off-for-170s:
    faults: [{down: registry, at: 0s, for: 170s}]
    outcome: []
  registry-off-for-190s:
    faults: [{down: registry, at: 0s, for: 190s}]
    outcome: [LOST]
  desk-off-for-5h:
    faults: [{down: desk, at: 0s, for: 5h}]
    outcome: []
  desk-off-for-7h:
    faults: [{down: desk, at: 0s, for: 7h}]
    outcome: [LOST]
