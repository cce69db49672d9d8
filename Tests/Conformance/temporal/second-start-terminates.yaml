# A second start with TERMINATE_EXISTING finds an open run.
#| compare: effects
#| real: {terminate: true}
#| limit:
#|   model: [answered=2, apology=1, parcel=1, release=1, reserve=2]
#|   because: a replaced run compensates, and a terminated workflow runs no more code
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
  second-start-terminates:
    load: {count: 2, every: 4s, same: [order_id]}
    faults: []
