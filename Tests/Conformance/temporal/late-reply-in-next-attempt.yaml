# Every reply of a service comes while the next attempt is running.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 2, do: [{call: bank}, {effect: archive}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  late-reply-in-next-attempt:
    faults:
      - {slow: bank, by: 4s, for: 1h}
