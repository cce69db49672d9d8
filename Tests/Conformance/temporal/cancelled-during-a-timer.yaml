# A run is cancelled while it sleeps.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order.run}, {wait: 4s}, {call: order.cancel}]}
  order:
    engine: temporal
    serial: {by: order_id, busy: replace}
    handlers:
      run:
        - {reply: started}
        - {effect: reserve, undo: {effect: release}}
        - {wait: 10s}
        - {effect: parcel}
      cancel: [{reply: ok}]
scenarios:
  cancelled-during-a-timer:
    faults: []
