# One key is worked off in turn.
channels:
  referrals: {kind: queue}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, instances: 3, serial: case_id, latency: 1s, do: [{effect: letter}]}
scenarios:
  calm:
    load: {count: 6, every: 5ms, same: [case_id]}
    faults: []
    outcome: []
