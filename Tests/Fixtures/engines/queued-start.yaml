# A start that waits for its turn is confirmed, and survives a crash.
nodes:
  web: {kind: client, do: [{call: order, key: id, timeout: 2s}, {effect: receipt, key: id}]}
  order: {engine: temporal, serial: thread_id, do: [{reply: started}, {wait: 10s}, {effect: parcel}]}
scenarios:
  crashed:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{crash: order, at: 5s, restart: 2m}]
    effects: {parcel: 3, receipt: 3}
  paused:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{pause: order, at: 5s, for: 2m}]
    effects: {parcel: 3, receipt: 3}
  down:
    load: {count: 3, every: 1s, same: [thread_id]}
    faults: [{down: order, at: 5s, for: 2m}]
    effects: {parcel: 3, receipt: 3}
