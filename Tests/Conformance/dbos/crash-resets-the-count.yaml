# Of two attempts, the first fails and the process is killed in the second. Then one more fails.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 4s, retry: 1, do: [{effect: mail}, {call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  crash-resets-the-count:
    faults:
      - {drop: order -> bank, nth: 1}
      - {drop: order -> bank, nth: 2}
      - {drop: order -> bank, nth: 3}
      - {crash: order, at: 7s}
