# A reliable call joins in every engine.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 2, backoff: 1s, do: [{call: bank, reliable: true}]}
  bank: {latency: 4s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  calm:
    faults: []
    outcome: []
