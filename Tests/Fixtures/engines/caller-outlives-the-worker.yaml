# A caller waits at the server, so it gets the result after a crash.
nodes:
  web: {kind: client, do: [{call: order, key: id, timeout: 10m}, {effect: receipt, key: id}]}
  order: {engine: temporal, do: [{wait: 10s}, {effect: parcel}]}
scenarios:
  crashed:
    faults: [{crash: order, at: 1s, restart: 2m}]
    effects: {parcel: 1, receipt: 1}
  paused:
    faults: [{pause: order, at: 1s, for: 2m}]
    effects: {parcel: 1, receipt: 1}
  down:
    faults: [{down: order, at: 1s, for: 2m}]
    effects: {parcel: 1, receipt: 1}
