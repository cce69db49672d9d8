# A second start has the id of a run that has ended.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true, key: order_id}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  same-id-after-the-end:
    load: {count: 2, every: 6s, same: [order_id]}
    faults: []
