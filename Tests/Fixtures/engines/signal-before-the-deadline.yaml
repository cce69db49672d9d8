# The worker finds both the signal and the deadline. The one that was stored first decides.
nodes:
  web: {kind: client, do: [{call: order, key: id}, {wait: 10s}, {signal: confirmed}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {do: [{wait: confirmed}], within: 30s, on_error: [{effect: letter, key: id}, {stop: expired}]}
      - {effect: parcel, key: id}
scenarios:
  crashed:
    faults: [{crash: order, at: 5s, restart: 2m}]
    effects: {parcel: 1, letter: 0}
  paused:
    faults: [{pause: order, at: 5s, for: 2m}]
    effects: {parcel: 1, letter: 0}
  down:
    faults: [{down: order, at: 5s, for: 2m}]
    effects: {parcel: 1, letter: 0}
