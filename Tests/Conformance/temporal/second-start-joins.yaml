# A second start with USE_EXISTING finds an open run. Both callers wait for the result.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, timeout: 30s, on_error: [{effect: apology}]}, {effect: answered}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: join}
    do:
      - {effect: reserve, undo: {effect: release}}
      - {wait: 10s}
      - {effect: parcel}
scenarios:
  second-start-joins:
    load: {count: 2, every: 4s, same: [order_id]}
    faults: []
