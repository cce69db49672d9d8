# A handler that completes a wait counts from when the server stored its start.
nodes:
  web: {kind: client, do: [{call: order.place, key: id}, {wait: 46s}, {call: order.confirmed, key: id}]}
  order:
    engine: temporal
    handlers:
      place:
        - {reply: started}
        - {wait: confirmed, timeout: 30s, else: [{effect: letter, key: id}, {stop: expired}]}
        - {effect: parcel, key: id}
      confirmed: [{reply: noted}]
scenarios:
  crashed:
    faults: [{crash: order, at: 5s, restart: 2m}]
    effects: {parcel: 0, letter: 1}
  paused:
    faults: [{pause: order, at: 5s, for: 2m}]
    effects: {parcel: 0, letter: 1}
  down:
    faults: [{down: order, at: 5s, for: 2m}]
    effects: {parcel: 0, letter: 1}
