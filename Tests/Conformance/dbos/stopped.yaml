# The process is stopped in a step.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  stopped:
    faults:
      - {pause: order, before: mail, for: 6s}
