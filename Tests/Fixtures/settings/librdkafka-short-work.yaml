# Work that is done before the commit is repeated, as with the Java client.
channels:
  jobs: {product: kafka_librdkafka}
nodes:
  shop: {kind: client, do: [{publish: jobs}]}
  worker: {trigger: jobs, do: [{effect: mail}]}
scenarios:
  dies-before:
    faults: [{crash: worker, before: mail}]
    outcome: []
  dies-after:
    faults: [{crash: worker, at: 2s}]
    outcome: [DUP]
  confirmation-lost:
    faults: [{drop: jobs -> shop}]
    outcome: [DUP]
