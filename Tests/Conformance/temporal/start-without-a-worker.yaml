# A plain start, with no retry, arrives while no worker is up.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, on_error: [{effect: apology}]}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {effect: parcel}
scenarios:
  start-without-a-worker:
    faults:
      - {down: order, at: 0s, for: 6s}
