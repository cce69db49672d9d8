# Three leases end during the delay.
channels:
  jobs: {kind: queue, lease: 1h, delays: consumer, max_deliveries: 3, dlq: true}
nodes:
  shop: {kind: client, do: [{send: jobs, delay: 190m}]}
  worker: {trigger: jobs, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: [PARKED]
