# A service takes five seconds, and the step has no timeout.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 5s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  slow-without-timeout:
    faults: []
