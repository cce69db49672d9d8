# Another instance is another producer.
channels:
  jobs: queue
  harvests: topic
nodes:
  farm: {kind: client, do: [{send: jobs}]}
  relay: {trigger: jobs, work: idempotent, instances: 2, do: [{publish: harvests}]}
  mill: {trigger: harvests, work: idempotent, do: [{effect: payout}]}
scenarios:
  dies:
    faults: [{crash: relay/1, during: harvests, restart: never}]
    outcome: [DUP]
