# A service with a key always takes longer than the timeout, and there is no limit on attempts.
horizon: 15s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 4s, concurrency: 10, do: [{effect: charge, key: id}]}
scenarios:
  always-late-with-key:
    faults: []
