# An interrupt under a condition also runs its node again from the top.
nodes:
  shop: {kind: client, do: [{call: flow, await: false, reliable: true}]}
  flow: {engine: langgraph, do: [{effect: charge}, {choose: {review: [{wait: 10m}]}}, {write: order}]}
scenarios:
  it:
    faults: []
    outcome: [DUP]
