# A graph node before that of the interrupt, and a task, happen once.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}, {wait: 1s}, {signal: approval}]}
  order: {engine: langgraph, do: [{effect: charge}, {checkpoint: review}, {effect: mail, recorded: true}, {wait: approval}]}
scenarios:
  calm:
    faults: []
    outcome: []
