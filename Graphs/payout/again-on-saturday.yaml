# Design (b): the same payout, and somebody on call. What is parked is asked for again within half a day, while the bank
# still knows its key. What cannot be settled by then nobody asks for again: a person looks it up in the bank's
# statement. `retention` says for how long work can come back, and HW208 holds that against the bank's `dedup_window`.
name: again-on-saturday
summary: Parked work is asked for while its receiver remembers it, or not at all.
max_outage: 12h                         # a longer one outlasts the retention, and then the bank's memory
channels:
  payouts: {kind: queue, lease: 1m, max_deliveries: 3, dlq: true, redrive: on-call, retention: 20h}
nodes:
  payroll: {kind: client, do: [{send: payouts, key: payout_id}]}
  worker: {trigger: payouts, do: [{call: bank, key: payout_id, timeout: 5s}]}
  bank: {kind: external, idempotency: true, dedup_window: 24h, do: [{effect: payout}]}
  on-call:
    work: durable
    trigger: payouts.dlq
    do:
      - wait: 12h                                                    # from Friday evening to Saturday morning
      - {call: bank, key: payout_id, timeout: 5s, retry: 3, on_error: [{write: open-case}]}
workflow: {start: payroll, core: [worker, bank], must_complete: true}
expect: {once: [payout]}

scenarios:
  calm: {outcome: []}
  a-bad-friday:
    summary: On Saturday the bank says that it has done this one already.
    faults: [{partition: bank -> worker, at: 0s, for: 12h}]
    outcome: [PARKED]
  a-bad-weekend:
    summary: Nobody hears the bank before Monday. The payout was made once, and somebody finds it in the statement.
    faults:
      - {partition: bank -> worker, at: 0s, for: 60h}
      - {partition: bank -> on-call, at: 0s, for: 60h}
    outcome: [PARKED]
