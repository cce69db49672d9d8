# Another executor takes the run.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, takeover: 1m, do: [{effect: mail}, {effect: archive}]}
scenarios:
  never-returns:
    faults: [{crash: order/1, before: mail, restart: never}]
    outcome: []
