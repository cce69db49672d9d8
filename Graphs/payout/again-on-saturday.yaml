# Design (b): the same payout, with an engineer on call. Dead letters are redriven after half a day, while the bank
# still knows their keys. If that gets no reply either, a case is opened for a person to check the bank's statement.
# `retention` limits how late work can come back, and HW208 compares that with the bank's `dedup_window`.
name: again-on-saturday
summary: Dead letters are redriven after 12 hours, while the bank still remembers their keys.
max_outage: 12h                         # a longer outage can outlast the retention or the bank's `dedup_window`
channels:
  # The three deliveries span six minutes, so a short outage does not need the engineer.
  payouts: {kind: queue, lease: 3m, max_deliveries: 3, dlq: true, redrive: on-call, retention: 20h}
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
expect: {once: [payout], rides_out: 5m}

scenarios:
  calm: {result: done, outcome: []}
  a-bad-friday:
    summary: On Saturday the bank still recognises the key.
    faults: [{partition: bank -> worker, at: 0s, for: 12h}]
    result: done
    effects: {payout: 1}
    outcome: [PARKED]
  a-bad-weekend:
    summary: Saturday's attempts get no reply either, so on-call opens a case. The payout was made once.
    faults:
      - {partition: bank -> worker, at: 0s, for: 60h}
      - {partition: bank -> on-call, at: 0s, for: 60h}
    result: done
    effects: {payout: 1, open-case: 1}
    outcome: [PARKED]
