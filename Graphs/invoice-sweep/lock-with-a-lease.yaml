# Design (b): a lock in the database keeps the runs apart, and its lease releases it if the holder crashes. But a
# holder that only hangs does not know that its lease has ended.
name: lock-with-a-lease
summary: One sweep at a time, until a run hangs for longer than its lease.
channels:
  invoices: {kind: queue, dlq: true, redrive: billing-team}
nodes:
  sweeper:
    trigger: every 1m
    instances: 2
    serial: {by: account_id, lease: 10m}
    do:
      - {read: invoiced, row: account_id, found: [{stop: nothing to do}]}
      - {compute: total, takes: 3m}
      - tx:
          - {write: invoiced, row: account_id}
          - {send: invoices}
  mailer: {trigger: invoices, instances: 2, do: [{effect: invoice, key: invoice_id}]}
expect:
  once: [{invoice: account_id}]
  tolerate:
    - {anomaly: STUCK, of: sweeper, because: A run that always fails is retried until its code is fixed.}

scenarios:
  runs-overlap:
    summary: The second run waits for the lock, and then finds the invoice.
    load: {count: 2, same: [account_id]}
    result: done
    effects: {invoice: 1}
    outcome: []
  holder-outlives-its-lease:
    summary: The lease ends during a pause. The second run gets in, and then the first wakes up and writes.
    load: {count: 2, same: [account_id]}
    faults: [{pause: sweeper/1, before: total, for: 20m}]
    result: done
    effects: {invoice: 2}
    outcome: [DUP, STALE]
