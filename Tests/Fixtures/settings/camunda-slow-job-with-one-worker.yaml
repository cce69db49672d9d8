# The retry waits for the only worker, whose late result makes it unnecessary.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: camunda, timeout: 2s, latency: 3s, concurrency: 1, do: [{effect: mail}, {effect: archive}]}
scenarios:
  calm:
    faults: []
    outcome: []
