# A job that always outlasts its timeout is done twice, and the first result ends it.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: camunda, timeout: 2s, latency: 3s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP]
