# The other instance gets the record without a lease, and the crash counts as a delivery.
channels:
  jobs: {kind: queue, lease: forever, on_crash: requeue, max_deliveries: 2, dlq: true}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, do: [{effect: mail}]}
scenarios:
  one-never-returns:
    faults: [{crash: worker/1, before: mail, restart: never}]
    outcome: []
  both-die:
    faults: [{crash: worker/1, before: mail, restart: never}, {crash: worker/2, before: mail}]
    outcome: [PARKED]
