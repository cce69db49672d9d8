# Design (d): keyed, acknowledged after the work, and a row that takes no reading older than the one it has.
name: keyed-by-version
summary: Readings keyed by device, written by version. A burst is lag, a restart is a redelivery, and the newest wins.
horizon: 1h
channels:
  readings: {kind: topic, key: device_id, partitions: 3, schema: reading.v1, dlq: true, redrive: team-platform}
nodes:
  device: {kind: client, do: [{publish: readings}]}
  store:
    team: platform
    trigger: readings
    latency: 1ms..60ms
    # An upsert: "set the row of this device to this reading, if it is newer". Repeating it changes nothing, and one
    # that comes late changes nothing either.
    do: [{write: latest, key: device_id, version: reading_id}]
workflow: {start: device, core: [store], must_complete: true}
expect:
  once: [latest]
  ordered: [{readings: device_id}]
  rides_out: 5m
  tolerate:
    - {anomaly: OOO, of: readings, because: "the network may swap two readings; the row takes the newer one anyway"}

scenarios:
  calm: {load: {count: 3, every: 10s, same: [device_id]}, result: done, outcome: []}
  one-device-in-a-burst:
    summary: Twelve readings, 1 ms apart, are written in order.
    load: {count: 12, every: 1ms, same: [device_id]}
    result: done
    effects: {latest: 12}
    outcome: []
  many-devices-in-a-burst:
    summary: 200 in a second, for a worker that manages 30. The last one is stored some seconds later.
    load: 200/s for 1s
    result: done
    effects: {latest: 200}
    outcome: []
  store-restarts:
    summary: The reading is written but not acknowledged. It is redelivered, and its version deduplicates it.
    load: {count: 3, every: 10s, same: [device_id]}
    faults: [{crash: store, after: latest}]
    result: done
    effects: {latest: 3}
    outcome: []
  store-is-down-for-an-hour:
    summary: An hour of lag, and then every reading in order. The outage causes only a delay.
    load: {count: 12, every: 1m, same: [device_id]}
    faults: [{down: store, at: 0s, for: 1h}]
    result: done
    effects: {latest: 12}
    outcome: []
  a-reading-that-cannot-be-parsed:
    summary: The bad reading is parked, and both later ones are written. Its version makes a late redrive harmless.
    load: {count: 3, every: 10s, same: [device_id]}
    faults: [{poison: store/latest}]
    result: {done: 2, parked: 1}
    effects: {latest: 2}
    outcome: [PARKED]
