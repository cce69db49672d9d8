# An effect is in the code of the workflow instead of a step, and the worker is killed later.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail, recorded: false}, {effect: archive}, {effect: report}]}
scenarios:
  unrecorded-effect-replayed:
    faults:
      - {crash: order, after: archive}
