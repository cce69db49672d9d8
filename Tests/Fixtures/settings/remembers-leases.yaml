# A delivery stays with its consumer, and its lease ends when it would have.
channels:
  jobs: {kind: queue, lease: 10s, remembers: deliveries}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, latency: 5s, do: [{effect: mail}]}
scenarios:
  restart-during-the-work:
    faults: [{crash: jobs/broker, at: 1s}]
    outcome: []
  lease-ends-while-down:
    faults: [{slow: worker/1, by: 10s, for: 1s}, {crash: jobs/broker, at: 1s, restart: 11s}]
    outcome: [DUP]
  ack-lost-while-down:
    faults: [{crash: jobs/broker, at: 4s, restart: 2s}]
    outcome: [DUP]
