# Work that is always too slow never ends.
horizon: 1m
channels:
  jobs: {kind: queue, lease: 2s, late_ack: ignored}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, latency: 3s, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, STUCK]
