# The server keeps the count and the backoff. Three attempts are at 0s, 1s and 3s.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 2, do: [{effect: mail}, {call: bank}]}
  bank: {do: [{effect: charge}]}
scenarios:
  dies-in-the-backoff:
    faults: [{down: bank, at: 0s, for: 4s}, {crash: order, at: 1500ms}]
    outcome: [SAGA]
  bank-back-for-the-last-attempt:
    faults: [{down: bank, at: 0s, for: 2600ms}, {crash: order, at: 1200ms}]
    outcome: []
  dies-in-two-attempts:
    faults: [{crash: order, during: mail}, {crash: order, during: mail, nth: 2}]
    outcome: [DUP]
  dies-in-every-attempt:
    faults: [{crash: order, during: mail}, {crash: order, during: mail, nth: 2}, {crash: order, during: mail, nth: 3}]
    outcome: [DUP, SAGA]
