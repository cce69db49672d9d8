# The reply of a plain service is lost, and the step times out.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 2s, retry: 2, do: [{call: bank}, {effect: archive}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  reply-lost:
    faults:
      - {drop: bank -> order}
