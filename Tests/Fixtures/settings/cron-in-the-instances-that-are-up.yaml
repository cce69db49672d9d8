# An instance that is away misses its firing.
nodes:
  app: {instances: 2, trigger: cron 1h, do: [{effect: reminder}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
  one-crashed:
    faults: [{crash: app/1, at: 1m, restart: 2h}]
    outcome: []
  one-down:
    faults: [{down: app/2, at: 1m, for: 2h}]
    outcome: []
