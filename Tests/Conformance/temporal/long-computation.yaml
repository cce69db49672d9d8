# An activity that only computes always takes longer than the timeout.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    timeout: 2s
    retry: 1
    do: [{effect: mail}, {compute: render, takes: 4s}, {effect: archive}]
scenarios:
  long-computation:
    faults: []
