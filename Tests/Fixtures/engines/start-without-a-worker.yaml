# The server stores a start and gives the leading reply, so the caller needs no retry.
nodes:
  web: {kind: client, do: [{wait: 2s}, {call: order, key: id, timeout: 2s}, {effect: receipt, key: id}]}
  order: {engine: temporal, do: [{reply: started}, {effect: parcel}]}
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
  crashed-on-arrival:
    faults: [{crash: order, before: work, restart: 2m}]
    effects: {parcel: 1, receipt: 1}
  paused-on-arrival:
    faults: [{pause: order, before: work, for: 2m}]
    effects: {parcel: 1, receipt: 1}
  crashed-twice:
    faults: [{crash: order, at: 1s, restart: 9s}, {crash: order, at: 10001ms, restart: 1m}]
    effects: {parcel: 1, receipt: 1}
