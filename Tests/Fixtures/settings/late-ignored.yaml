# A reply during the next attempt does not end it.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {work: durable, timeout: 2s, retry: 2, backoff: 1s, do: [{call: bank}]}
  bank: {latency: 4s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, SAGA]
