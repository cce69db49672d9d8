# A run waits for its own executor. New runs go to the others.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  returns:
    faults: [{crash: order/1, before: mail, restart: 1h}]
    outcome: []
  dies-while-idle:
    load: {count: 2, every: 6s}
    faults: [{crash: order/1, at: 3s, restart: never}]
    outcome: []
