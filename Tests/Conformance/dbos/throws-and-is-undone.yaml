# The second step throws on both attempts, and the first is undone.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, retry: 1, do: [{effect: reserve, undo: {effect: release}}, {effect: mail}]}
scenarios:
  throws-and-is-undone:
    faults:
      - {poison: order/mail}
