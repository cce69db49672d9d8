# Recovery gives the interrupted step all its attempts again, and no step has a timeout.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, retry: 2, do: [{effect: mail}, {call: bank}]}
  bank: {do: [{effect: charge}]}
scenarios:
  dies-in-the-backoff:
    faults: [{down: bank, at: 0s, for: 4s}, {crash: order, at: 1500ms}]
    outcome: []
  stopped:
    faults: [{pause: order, before: mail, for: 1h}]
    outcome: []
  slow-bank:
    faults: [{slow: bank, by: 1h, for: 1s}]
    outcome: []
