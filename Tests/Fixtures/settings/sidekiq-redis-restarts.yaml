# A job that was fetched does not come again when Redis restarts.
channels:
  jobs: {product: sidekiq, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, latency: 10s, do: [{effect: mail}]}
scenarios:
  restart-during-the-work:
    faults: [{crash: jobs/broker, at: 2s}, {crash: jobs/log/1, at: 2s}]
    outcome: []
