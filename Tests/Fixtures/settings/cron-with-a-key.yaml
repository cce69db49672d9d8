# Every instance fires, and the key lets one through.
nodes:
  app: {instances: 20, trigger: cron 1h, do: [{effect: reminder, key: day}]}
scenarios:
  calm:
    faults: []
    outcome: []
