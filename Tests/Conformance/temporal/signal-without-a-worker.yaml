# The signal and then the timeout come while the worker is away.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 6s}, {signal: approved}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-without-a-worker:
    faults:
      - {crash: order, at: 3s, restart: 18s}
