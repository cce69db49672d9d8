# The worker is killed after the compensation of a cancelled run, before it is recorded.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order.run}, {wait: 4s}, {call: order.cancel}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: replace}
    timeout: 4s
    handlers:
      run:
        - {reply: started}
        - {effect: reserve, undo: {effect: release}}
        - {wait: 10s}
        - {effect: parcel}
      cancel: [{reply: ok}]
scenarios:
  cancelled-and-killed-in-the-undo:
    faults:
      - {crash: order, during: release}
