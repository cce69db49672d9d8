# A second start has the id of a run that is still open.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true, key: order_id}]}
  order: {engine: dbos, do: [{effect: mail}, {wait: 5s}, {effect: archive}]}
scenarios:
  same-id-while-open:
    load: {count: 2, every: 1s, same: [order_id]}
    faults: []
