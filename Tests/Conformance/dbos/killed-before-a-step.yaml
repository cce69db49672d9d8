# The worker is killed in a step, before its effect.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  killed-before-a-step:
    faults:
      - {crash: order, before: mail}
