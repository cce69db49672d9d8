# Only a crash within a step uses up its attempt.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 0, do: [{effect: mail}, {effect: archive}]}
scenarios:
  dies-between-steps:
    faults: [{crash: order, after: mail}]
    outcome: []
  dies-in-the-second-step:
    faults: [{crash: order, before: archive}]
    outcome: [SAGA]
  acts-after-the-run-has-failed:
    faults: [{slow: order, by: 4s, for: 1s}]
    outcome: [SAGA]
