# One busy key costs no delivery.
channels:
  referrals: {kind: queue, max_deliveries: 1}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: referrals, instances: 3, serial: case_id, latency: 20s, do: [{effect: letter}]}
scenarios:
  calm:
    load: {count: 5, every: 5ms, same: [case_id]}
    faults: []
    outcome: []
