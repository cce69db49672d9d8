# Design (b): a topic absorbs the burst. Its records are distributed round robin, so all partitions get equally many.
name: round-robin
summary: Readings in a topic without a key. A burst is no error, but an old reading may be the last one written.
horizon: 1h
channels:
  readings: {kind: topic, partitions: 3, schema: reading.v1}
nodes:
  device: {kind: client, do: [{publish: readings}]}
  store:
    team: platform
    trigger: readings
    latency: 1ms..60ms
    work: idempotent                    # a reading that comes twice is one row; this says nothing of their order
    do: [{write: latest}]               # "the temperature of this device is now …"
workflow: {start: device, core: [store], must_complete: true}
expect: {once: [latest], ordered: [{readings: device_id}]}

scenarios:
  one-device-slowly:
    summary: A reading every ten seconds. Each is stored long before the next one.
    load: {count: 3, every: 10s, same: [device_id]}
    result: done
    effects: {latest: 3}
    outcome: []
  one-device-in-a-burst:
    summary: Only each partition keeps its order. The third reading is written after the eighth.
    load: {count: 12, every: 1ms, same: [device_id]}
    result: done
    effects: {latest: 12}
    outcome: [OOO]
  many-devices-in-a-burst:
    summary: 200 in a second. They lag, but all arrive, and no device gets an error.
    load: 200/s for 1s
    result: done
    effects: {latest: 200}
    outcome: []
  store-restarts:
    summary: The reading is redelivered after its lease of 45 s, and overwrites all newer ones.
    load: {count: 3, every: 10s, same: [device_id]}
    faults: [{crash: store, before: latest}]
    result: done
    effects: {latest: 3}
    outcome: [OOO]
  a-reading-that-cannot-be-parsed:
    summary: The first of six readings stops its partition, and the fourth waits behind it. The others are stored.
    load: {count: 6, every: 10s, same: [device_id]}
    faults: [{poison: store/latest}]
    result: {done: 4, waiting: 2}
    effects: {latest: 4}
    outcome: [STUCK]

allow:
  - {rule: HW103, because: "a reading that cannot be parsed stops its partition; poisoned-partition is about that"}
  - {rule: HW501, because: "no key, no order: the point of this file"}
