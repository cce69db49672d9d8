# The cancellation finds a closed run.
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
        - {effect: parcel}
      cancel: [{reply: ok}]
scenarios:
  cancelled-after-the-end:
    faults: []
