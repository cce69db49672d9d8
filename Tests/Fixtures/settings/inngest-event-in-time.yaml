# An event counts once the wait has begun, also across a crash.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}, {wait: 1s}, {signal: approval}]}
  order: {engine: inngest, do: [{wait: approval, timeout: 1m}, {effect: parcel}]}
scenarios:
  calm:
    faults: []
    outcome: []
  dies-while-waiting:
    faults: [{crash: order, at: 500ms}]
    outcome: []
  starts-late:
    faults: [{slow: order, by: 5s, for: 1s}]
    outcome: [ORPHAN]
