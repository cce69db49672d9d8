# A run is cancelled while a service works on its request.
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
        - {call: bank, undo: {effect: refund}}
        - {effect: parcel}
      cancel: [{reply: ok}]
  bank: {kind: external, concurrency: 10, do: [{effect: charge}]}
scenarios:
  cancelled-during-a-call:
    faults:
      - {slow: bank, by: 8s, for: 1h}
