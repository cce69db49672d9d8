# Design (c): a key per device brings order, and the offset is committed before the work. A few readings may get lost.
name: keyed-ack-before
summary: Readings keyed by device, acknowledged on arrival. A bad one blocks nothing, and a crash loses one.
channels:
  readings: {kind: topic, key: device_id, partitions: 3, schema: reading.v1}
nodes:
  device: {kind: client, do: [{publish: readings}]}
  store:
    team: platform
    trigger: readings
    latency: 1ms..60ms
    ack: before                         # gives up at-least-once delivery, on purpose
    do: [{write: latest}]
workflow: {start: device, core: [store]}
expect:
  once: [latest]
  ordered: [{readings: device_id}]
  tolerate:
    - {anomaly: LOST, of: readings, because: "the next reading comes in ten seconds and says the same"}
    - {anomaly: OOO, of: readings, because: "two readings that the network swaps are a second apart; the next heals"}

scenarios:
  one-device-in-a-burst:
    summary: One key, one partition, one reader. Twelve readings, 1 ms apart, are written in order.
    load: {count: 12, every: 1ms, same: [device_id]}
    result: done
    effects: {latest: 12}
    outcome: []
  store-restarts:
    summary: The current reading is lost, because its offset is committed. No older reading is redelivered later.
    load: {count: 3, every: 10s, same: [device_id]}
    faults: [{crash: store, before: latest}]
    result: {done: 2, lost: 1}
    effects: {latest: 2}
    outcome: [LOST]
  a-delivery-comes-twice:
    summary: The same reading is written twice. That counts as DUP, and breaks `once`.
    faults: [{duplicate: readings -> store}]
    result: done
    effects: {latest: 2}
    outcome: [DUP]
  a-reading-that-cannot-be-parsed:
    summary: The poison record blocks nothing, because it is never redelivered.
    load: {count: 3, every: 10s, same: [device_id]}
    faults: [{poison: store/latest}]
    result: {done: 2, lost: 1}
    effects: {latest: 2}
    outcome: [LOST]
