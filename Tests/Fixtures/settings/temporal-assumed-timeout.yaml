# A timeout that the file leaves open is long enough for the work.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, do: [{compute: render, takes: 10m}, {call: bank}]}
  bank: {latency: 20m, do: [{effect: charge}]}
scenarios:
  calm:
    faults: []
    outcome: []
