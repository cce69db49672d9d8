# The worker is killed while a step waits for a plain service whose effect has a key.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 5s, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 3s, concurrency: 10, do: [{effect: charge, key: id}]}
scenarios:
  killed-while-calling-with-key:
    faults:
      - {crash: order, at: 1s}
