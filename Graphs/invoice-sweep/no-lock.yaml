# Design (a): each run looks for accounts without an invoice. The second run starts while the first is still adding up.
name: no-lock
summary: A sweep that is slower than its schedule. Two runs invoice the same account.
channels:
  invoices: {kind: queue, dlq: true, redrive: billing-team}
nodes:
  sweeper:
    trigger: every 1m
    instances: 2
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
allow:
  - {rule: HW212, on: sweeper, because: This design is here to show the race.}

scenarios:
  runs-overlap:
    summary: The second run reads before the first has written.
    load: {count: 2, same: [account_id]}
    result: done
    effects: {invoice: 2}
    outcome: [DUP, STALE]
