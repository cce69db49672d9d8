# A record that nobody took is not pending, and a finished one takes no room.
channels:
  jobs: {kind: queue, lease: forever, remembers: deliveries}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, latency: 2s, do: [{effect: mail}]}
scenarios:
  consumer-away:
    faults: [{down: worker, at: 0s, for: 20s}, {crash: jobs/broker, at: 5s}]
    outcome: []
  ack-lost-while-down:
    load: {count: 2, every: 5s}
    faults: [{crash: jobs/broker, at: 1s, restart: 2s}]
    outcome: []
  consumer-dead:
    faults: [{crash: worker, before: mail}, {crash: jobs/broker, at: 5s}]
    outcome: [STUCK]
