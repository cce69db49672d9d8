# A reliable call needs no timeout to be repeated.
nodes:
  web: {kind: client, do: [{call: order, key: id}]}
  order:
    work: none
    do: [{reply: started}, {call: ship, key: id, reliable: true, timeout: none}, {effect: receipt}]
  ship: {do: [{wait: 10s}, {effect: parcel}]}
scenarios:
  lost-request:
    faults: [{drop: order -> ship}]
    effects: {parcel: 1, receipt: 1}
  crashed:
    faults: [{crash: ship, at: 5s, restart: 1d}]
    effects: {parcel: 1, receipt: 1}
