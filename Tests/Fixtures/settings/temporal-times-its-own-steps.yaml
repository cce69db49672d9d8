# An attempt that outlasts its timeout is repeated, and still acts. Between two steps no clock runs.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  stopped-before-the-effect:
    faults: [{pause: order, before: mail, for: 5s}]
    outcome: [DUP]
  stopped-before-it-reports:
    faults: [{pause: order, during: mail, for: 5s}]
    outcome: [DUP]
  stopped-between-steps:
    faults: [{pause: order, after: mail, for: 5s}]
    outcome: []
  stopped-briefly:
    faults: [{pause: order, before: mail, for: 1s}]
    outcome: []
  slow-within-the-timeout:
    faults: [{slow: order, by: 1500ms, for: 1m}]
    outcome: []
  second-step-slow:
    faults: [{slow: order, after: mail, by: 4s, for: 1s}]
    outcome: [DUP]
  dies-before-the-effect:
    faults: [{crash: order, before: mail}]
    outcome: []
