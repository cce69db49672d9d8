# One worker prefetches the copy of its own slow task.
channels:
  jobs: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, ack: after, latency: 5s, do: [{effect: mail}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
