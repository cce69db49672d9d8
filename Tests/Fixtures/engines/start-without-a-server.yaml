# A node that is its own engine takes no start while it is away.
nodes:
  web: {kind: client, do: [{wait: 2s}, {call: order, key: id, timeout: 2s}, {effect: receipt, key: id}]}
  order: {work: durable, do: [{reply: started}, {effect: parcel}]}
scenarios:
  crashed:
    faults: [{crash: order, at: 1s, restart: 2m}]
    effects: {parcel: 0, receipt: 0}
  down:
    faults: [{down: order, at: 1s, for: 2m}]
    effects: {parcel: 0, receipt: 0}
