# Two starts with the default conflict policy arrive before the first worker is up.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, on_error: {busy: [{effect: apology}]}}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: refuse}
    do:
      - {reply: started}
      - {effect: parcel}
scenarios:
  second-start-without-a-worker:
    load: {count: 2, every: 2s, same: [order_id]}
    faults:
      - {down: order, at: 0s, for: 6s}
