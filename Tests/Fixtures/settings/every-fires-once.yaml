# A durable timer fires in one instance.
nodes:
  app: {instances: 3, trigger: every 1h, do: [{effect: reminder}]}
scenarios:
  calm:
    faults: []
    outcome: []
