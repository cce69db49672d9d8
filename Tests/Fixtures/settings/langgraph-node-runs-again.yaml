# What a graph node does before its interrupt happens again.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}, {wait: 1s}, {signal: approval}]}
  order: {engine: langgraph, do: [{effect: charge}, {wait: approval}, {effect: parcel}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
