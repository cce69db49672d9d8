# An offset that is stored after the work loses nothing.
channels:
  jobs: {product: kafka_librdkafka}
nodes:
  shop: {kind: client, do: [{publish: jobs}]}
  worker: {trigger: jobs, ack: after, latency: 20s, do: [{effect: mail}]}
scenarios:
  dies-before:
    faults: [{crash: worker, before: mail}]
    outcome: []
