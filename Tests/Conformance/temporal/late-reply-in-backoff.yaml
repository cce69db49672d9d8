# Every reply of a service comes just after the timeout, during the backoff.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 2, do: [{call: bank}, {effect: archive}]}
  bank: {kind: external, concurrency: 10, do: [{effect: charge}]}
scenarios:
  late-reply-in-backoff:
    faults:
      - {slow: bank, by: 2500ms, for: 1h}
