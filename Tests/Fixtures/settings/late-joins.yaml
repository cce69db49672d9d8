# The retry joins the attempt in progress.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: restate, timeout: 2s, retry: 2, backoff: 1s, do: [{call: bank}]}
  bank: {latency: 4s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  calm:
    faults: []
    outcome: []
