# Every reply of a service comes after the timeout of the step.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 2s, retry: 2, do: [{call: bank}, {effect: archive}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  late-reply:
    faults:
      - {slow: bank, by: 2500ms, for: 1h}
