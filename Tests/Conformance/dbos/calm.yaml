# Three runs and no fault.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  calm:
    load: {count: 3, every: 100ms}
    faults: []
