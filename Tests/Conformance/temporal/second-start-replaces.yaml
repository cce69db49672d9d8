# A second caller cancels the open run, waits for its end, and starts a new one.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, timeout: 30s, on_error: [{effect: apology}]}, {effect: answered}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: replace}
    do:
      - {effect: reserve, undo: {effect: release}}
      - {wait: 10s}
      - {effect: parcel}
scenarios:
  second-start-replaces:
    load: {count: 2, every: 4s, same: [order_id]}
    faults: []
