# The first reply ends the step, although the second attempt is at work by then.
nodes:
  shop: {kind: client, do: [{call: flow, await: false, reliable: true}]}
  flow: {engine: camunda, timeout: 2s, latency: 3s, instances: 2, do: [{call: bank}, {effect: receipt}]}
  bank: {do: [{effect: charge, key: id}]}
horizon: 20s
scenarios:
  it:
    faults: []
    outcome: []
