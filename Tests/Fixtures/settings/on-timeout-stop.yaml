# An instance that has exceeded the hold takes nothing more until it is restarted.
horizon: 20m
channels:
  jobs: {kind: queue, max_hold: 1m, on_timeout: stop}
nodes:
  shop: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, work: idempotent, do: [{effect: mail}]}
scenarios:
  slow-once:
    faults: [{slow: worker, by: 2m, for: 1s}]
    outcome: [STUCK]
  restarted:
    faults: [{slow: worker, by: 2m, for: 1s}, {crash: worker, at: 5m}]
    outcome: []
