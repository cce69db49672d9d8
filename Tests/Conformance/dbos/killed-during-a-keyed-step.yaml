# The worker is killed after an effect with a key, before the step is recorded.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail, key: id}, {effect: archive}]}
scenarios:
  killed-during-a-keyed-step:
    faults:
      - {crash: order, during: mail}
