# Instances share what they remember.
channels:
  stays: {kind: queue}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, instances: 2, work: idempotent, do: [{write: bill}]}
scenarios:
  one-hangs-for-2m:
    faults: [{pause: cashier/1, before: bill, for: 2m}]
    outcome: []
  dies-after-the-work:
    faults: [{crash: cashier/1, after: work, restart: never}]
    outcome: []
