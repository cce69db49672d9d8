# The worker is killed while the run sleeps.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {wait: 6s}, {effect: archive}]}
scenarios:
  killed-during-a-timer:
    faults:
      - {crash: order, at: 3s}
