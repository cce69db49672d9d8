# A service refuses calls for a shorter time than the retries take.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, retry: 3, do: [{effect: mail}, {call: bank}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  retries-outlast-outage:
    faults:
      - {down: bank, at: 0s, for: 2s}
