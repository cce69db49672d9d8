# The worker is killed after a compensation, before it is recorded.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: reserve, undo: {effect: release}}, {fail: declined}, {effect: mail}]}
scenarios:
  killed-during-undo:
    faults:
      - {crash: order, during: release}
