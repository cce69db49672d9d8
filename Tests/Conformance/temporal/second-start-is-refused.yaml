# A second start with the default conflict policy finds an open run.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, timeout: 30s, on_error: {busy: [{effect: apology}]}}, {effect: answered}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: refuse}
    do:
      - {effect: reserve, undo: {effect: release}}
      - {wait: 10s}
      - {effect: parcel}
scenarios:
  second-start-is-refused:
    load: {count: 2, every: 4s, same: [order_id]}
    faults: []
