# A reliable call needs no timeout to be repeated.
nodes:
  web: {kind: client, do: [{call: order, key: id}]}
  order:
    engine: temporal
    do: [{reply: started}, {call: ship, key: id, reliable: true, timeout: none}, {effect: receipt}]
  ship: {engine: temporal, do: [{wait: 10s}, {effect: parcel}]}
scenarios:
  lost-request:
    faults: [{drop: order -> ship}]
    effects: {parcel: 1, receipt: 1}
  lost-reply:
    faults: [{drop: ship -> order}]
    effects: {parcel: 1, receipt: 1}
  crashed:
    faults: [{crash: ship, at: 5s, restart: 1d}]
    effects: {parcel: 1, receipt: 1}
  cut-off:
    faults: [{partition: [order, ship], at: 5s, for: 1h}]
    effects: {parcel: 1, receipt: 1}
