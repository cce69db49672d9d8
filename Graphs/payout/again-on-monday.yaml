# Design (a): every payout has an idempotency key, which the bank accepts. On Friday evening three attempts reach the
# bank, but no reply comes back, so the payout is dead-lettered. On Monday the treasury redrives it with the same key.
# But the bank only promises to remember keys for a day.
name: again-on-monday
summary: A payout with a key, dead-lettered on Friday and redriven on Monday, is paid twice.
channels:
  payouts: {kind: queue, lease: 1m, max_deliveries: 3, dlq: true, redrive: treasury}
nodes:
  payroll: {kind: client, do: [{send: payouts, key: payout_id}]}
  worker: {trigger: payouts, do: [{call: bank, key: payout_id, timeout: 5s}]}
  bank: {kind: external, idempotency: true, dedup_window: 24h, do: [{effect: payout}]}
  treasury:
    work: durable
    trigger: payouts.dlq
    do: [{wait: 60h}, {call: bank, key: payout_id, timeout: 5s}]     # from Friday evening to Monday morning
workflow: {start: payroll, core: [worker, bank], must_complete: true}
expect: {once: [payout]}

scenarios:
  calm: {result: done, outcome: []}
  a-bad-minute:
    summary: The link is back before the second attempt. The bank recognises the key.
    faults: [{partition: bank -> worker, at: 0s, for: 1m}]
    result: done
    effects: {payout: 1}
    outcome: []
  a-bad-friday:
    summary: Three attempts get no reply. After the weekend the bank has forgotten the key.
    faults: [{partition: bank -> worker, at: 0s, for: 12h}]
    result: done
    effects: {payout: 2}
    outcome: [DUP, PARKED]

allow:
  - {rule: HW208, on: bank, because: "the point of this file; again-on-saturday asks while the bank remembers"}
