# A callee outside of the engine recognises nothing.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: restate, exhausted: fail, timeout: 2s, retry: 2, backoff: 1s, do: [{call: bank, reliable: false}]}
  bank: {latency: 4s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, SAGA]
