# The reply to a request from before the crash has no connection to come back on.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{call: bank}, {effect: archive}]}
  bank: {work: idempotent, latency: 3s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  second-reply-lost:
    faults: [{crash: order, at: 500ms}, {drop: bank -> order, nth: 2}]
    outcome: [STUCK]
  second-reply-arrives:
    faults: [{crash: order, at: 500ms}]
    outcome: []
