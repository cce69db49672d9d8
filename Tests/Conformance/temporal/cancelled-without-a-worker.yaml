# A run is cancelled while the worker is away.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order.run}, {wait: 6s}, {call: order.cancel}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: replace}
    handlers:
      run:
        - {reply: started}
        - {effect: reserve, undo: {effect: release}}
        - {wait: 28s}
        - {effect: parcel}
      cancel: [{reply: ok}]
scenarios:
  cancelled-without-a-worker:
    faults:
      - {crash: order, at: 4s, restart: 5s}
