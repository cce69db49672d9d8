# The timeout covers the node's latency also where the first activities stand in branches.
nodes:
  shop: {kind: client, do: [{call: flow, await: false, reliable: true}]}
  flow: {engine: temporal, timeout: 2s, latency: 4s, retry: 1, do: [{read: order}, {parallel: [[{effect: mail}], [{effect: sms}]]}]}
scenarios:
  it:
    faults: []
    outcome: [DUP, SAGA]
