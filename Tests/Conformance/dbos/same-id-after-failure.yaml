# A second start has the id of a run that has failed.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true, key: order_id}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  same-id-after-failure:
    load: {count: 2, every: 6s, same: [order_id]}
    faults:
      - {poison: order/mail}
