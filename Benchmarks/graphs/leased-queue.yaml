# The system of peers/queue.pml: three messages, two workers, an effect without a key, and two redeliveries.
name: leased-queue
channels:
  jobs: {kind: queue, max_deliveries: 3}
nodes:
  producer: {kind: client, do: [{each: 3, do: [{send: jobs}]}]}
  worker: {trigger: jobs, instances: 2, do: [{effect: charge}]}
expect: {}
