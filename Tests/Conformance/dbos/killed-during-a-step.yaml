# The worker is killed after an effect, before the step is recorded.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  killed-during-a-step:
    faults:
      - {crash: order, during: mail}
