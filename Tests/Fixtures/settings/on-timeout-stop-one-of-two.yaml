# The other instance goes on.
horizon: 20m
channels:
  jobs: {kind: queue, max_hold: 1m, on_timeout: stop}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-once:
    load: {count: 2, every: 5m}
    faults: [{slow: worker/1, by: 2m, for: 1s}]
    outcome: [DUP]
