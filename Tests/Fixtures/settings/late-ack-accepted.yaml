# The first late acknowledgement ends the deliveries, and a late failure counts.
horizon: 1m
channels:
  jobs: {kind: queue, lease: 2s, late_ack: accepted, counts: failures, max_deliveries: 1}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, latency: 3s, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
  always-fails:
    faults: [{poison: worker/mail}]
    outcome: [LOST]
