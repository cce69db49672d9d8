# The start and the signal both arrive before the first worker is up.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 2s}, {signal: approved}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-before-any-worker:
    faults:
      - {down: order, at: 0s, for: 6s}
