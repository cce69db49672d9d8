# Design (b): the entry is filled only if it is unchanged since the miss, as with compare-and-set or a lease token.
# A fill that is refused costs one more miss.
name: fill-if-untouched
summary: The cache refuses a value that was loaded before the last update.
nodes:
  user:
    kind: client
    do:
      - parallel:
          - [{call: api.get}]
          - [{wait: 30ms}, {call: api.update, retry: 3}]
  api:
    concurrency: 10
    handlers:
      get:
        - {read: entry, row: tenant_id}
        - {compute: load, takes: 100ms}
        - {write: entry, row: tenant_id, if: unchanged, else: []}
      update: [{tx: [{write: settings}, {write: entry, row: tenant_id}]}]
expect: {never: [STALE], rides_out: 5m}

scenarios:
  update-during-a-miss:
    summary: The update empties the entry while the read is loading, and the late fill is refused.
    result: done
    effects: {settings: 1, entry: 1}
    outcome: []
