# The timeout comes while the worker is away, and the signal after its return.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 38s}, {signal: approved}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-after-the-timer:
    faults:
      - {crash: order, at: 3s, restart: 18s}
