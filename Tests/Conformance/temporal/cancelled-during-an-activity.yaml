# A run is cancelled between two effects of one activity, which sends no heartbeats.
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
        - {do: [{effect: invoice}, {compute: pack, takes: 7s}, {effect: parcel}], retry: forever}
        - {effect: archive}
      cancel: [{reply: ok}]
scenarios:
  cancelled-during-an-activity:
    faults: []
