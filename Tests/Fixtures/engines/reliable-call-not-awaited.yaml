# The engine stores a reliable call that a durable run does not wait for.
nodes:
  web: {kind: client, do: [{call: order, key: id}]}
  order: {work: durable, do: [{call: ship, key: id, reliable: true, await: false}]}
  ship: {do: [{effect: parcel}]}
scenarios:
  lost-request:
    faults: [{drop: order -> ship}]
    effects: {parcel: 1}
  crashed:
    faults: [{crash: ship, before: work, restart: 1h}]
    effects: {parcel: 1}
