# An attempt that has timed out still makes its call.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{call: bank}]}
  bank: {do: [{effect: charge}]}
scenarios:
  slow-once:
    faults: [{slow: order, by: 10s, for: 1s}]
    outcome: [DUP]
