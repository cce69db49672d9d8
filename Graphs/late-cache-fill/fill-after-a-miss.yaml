# Design (a): cache-aside. Filling the entry and invalidating it are both writes of its row.
name: fill-after-a-miss
summary: A slow read puts the old value back into the cache after an update has emptied it.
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
        - {write: entry, row: tenant_id}
      update: [{tx: [{write: settings}, {write: entry, row: tenant_id}]}]
expect: {never: [STALE]}
allow:
  - {rule: HW212, on: api, because: This design is here to show the race.}

scenarios:
  update-during-a-miss:
    summary: The update comes while the read is loading. The read then writes its old value into the entry.
    result: done
    effects: {settings: 1, entry: 2}
    outcome: [STALE]
