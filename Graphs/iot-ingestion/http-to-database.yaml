# Design (a): each reading is a request, and each request is a row. The database limits the rate of the whole system.
name: http-to-database
summary: Readings by HTTP. In a burst of twenty times the usual rate, most devices time out.
nodes:
  device: {kind: client, do: [{call: ingest, timeout: 1s, key: reading_id}]}
  ingest:
    team: platform
    latency: 40ms                       # 25 readings a second and not one more; the rest waits in memory
    do: [{write: reading, key: reading_id}]
workflow: {start: device, core: [ingest]}
expect: {once: [reading]}

scenarios:
  calm: {load: 10/s for 2s, result: done, outcome: []}
  a-burst:
    summary: >-
      200 a second for one second. The work takes eight seconds, and the timeout is one. 172 devices time out for
      readings that are written after all: a timeout does not stop the work.
    load: 200/s for 1s
    result: done
    effects: {reading: 200}
    outcome: [ORPHAN]
  ingest-restarts-in-the-burst:
    summary: Ten readings are written. The other 190 waited in memory or arrive during the restart, and time out.
    load: 200/s for 1s
    faults: [{crash: ingest, after: work, nth: 10}]
    result: {refused: 190, done: 10}
    effects: {reading: 10}
    outcome: [ORPHAN]
  ingest-is-down:
    summary: Every reading is refused, and no device sends it again.
    load: 10/s for 2s
    faults: [{down: ingest, at: 0s, for: 10m}]
    result: refused
    effects: {reading: 0}
    outcome: []
