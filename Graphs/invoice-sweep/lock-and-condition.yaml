# Design (c): the lock saves the second run its three minutes, and the conditional write prevents a duplicate
# invoice. It does the job of a fencing token.
name: lock-and-condition
summary: One sweep at a time, and a write that refuses a holder whose lease has ended.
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
          - {write: invoiced, row: account_id, if: unchanged, else: [{stop: too late}]}
          - {send: invoices}
  mailer: {trigger: invoices, instances: 2, do: [{effect: invoice, key: invoice_id}]}
expect:
  once: [{invoice: account_id}]
  rides_out: 5m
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
    summary: The first run wakes up after its lease, and its write is refused.
    load: {count: 2, same: [account_id]}
    faults: [{pause: sweeper/1, before: total, for: 20m}]
    result: done
    effects: {invoice: 1}
    outcome: []
