# The server applies its `dedup_window` to the starts that it stores.
nodes:
  web: {kind: client, do: [{wait: 2s}, {call: order, key: id, timeout: 2s, retry: 1}]}
  order: {engine: temporal, do: [{reply: started}, {effect: parcel}]}
scenarios:
  crashed:
    faults: [{crash: order, at: 1s, restart: 2m}, {drop: order -> web}]
    effects: {parcel: 1}
  paused:
    faults: [{pause: order, at: 1s, for: 2m}, {drop: order -> web}]
    effects: {parcel: 1}
  down:
    faults: [{down: order, at: 1s, for: 2m}, {drop: order -> web}]
    effects: {parcel: 1}
