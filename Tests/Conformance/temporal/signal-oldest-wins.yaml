# Two signals arrive while the worker is away.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 5s}, {signal: rejected}, {wait: 2s}, {signal: approved}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}], rejected: [{effect: letter}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-oldest-wins:
    faults:
      - {crash: order, at: 3s, restart: 18s}
