# Of two attempts, the first fails and the worker is killed in the second. A third would succeed.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 4s, retry: 1, do: [{effect: mail}, {call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  crash-keeps-the-count:
    faults:
      - {drop: order -> bank, nth: 1}
      - {drop: order -> bank, nth: 2}
      - {crash: order, at: 7s}
