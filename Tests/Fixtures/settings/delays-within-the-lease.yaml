# A shorter delay leaves none.
channels:
  jobs: {kind: queue, lease: 1h, delays: consumer, late_ack: accepted}
nodes:
  shop: {kind: client, do: [{send: jobs, delay: 59m}]}
  worker: {trigger: jobs, ack: before, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: []
