# A timer in memory fires in each instance that is up.
nodes:
  cashier: {trigger: cron 1m, instances: 2, do: [{effect: bill}]}
scenarios:
  calm:
    load: {count: 3, every: 1m}
    faults: []
    outcome: [DUP]
  one-off:
    load: {count: 3, every: 1m}
    faults: [{down: cashier/1, for: 1h}]
    outcome: []
  one-dead:
    load: {count: 3, every: 1m}
    faults: [{crash: cashier/1, at: 0s, restart: never}]
    outcome: []
  all-off:
    load: {count: 3, every: 1m}
    faults: [{down: cashier, for: 1h}]
    outcome: [LOST]
