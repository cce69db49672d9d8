# The first XACK finishes an entry that was claimed meanwhile.
channels:
  jobs: {product: redis_stream, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: jobs}]}
  worker: {trigger: jobs, instances: 2, latency: 3s, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
