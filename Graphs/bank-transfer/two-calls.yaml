# Design (a): debit one account, then credit the other. Two banks, two commits, and one process in between.
name: two-calls
summary: Bank transfer as two calls. A crash between them loses the money.
nodes:
  app: {kind: client, do: [{call: transfer, timeout: 5s}]}
  transfer:
    team: payments
    do:
      - {call: giver.debit, timeout: 2s}
      # From here to the next answer the money exists only in the memory of this process.
      - {call: taker.credit, timeout: 2s}
  giver: {team: bank_a, handlers: {debit: [{write: debited, key: transfer_id}]}}
  taker: {team: bank_b, handlers: {credit: [{write: credited, key: transfer_id}]}}
workflow: {start: app, core: [transfer, giver, taker]}
expect:
  once: [debited, credited]
  all_or_none: [[debited, credited]]

scenarios:
  calm: {result: done, outcome: []}
  transfer-dies-between-the-two:
    summary: Debited, never credited. Each bank's books are right; only the sum of both is wrong.
    faults: [{crash: transfer, after: giver.debit}]
    result: partial
    effects: {debited: 1, credited: 0}
    outcome: [ORPHAN, SAGA]
  the-taker-is-down:
    summary: No crash is needed. The debit is done, and this design cannot undo it.
    faults: [{down: taker, at: 0s, for: 10m}]
    result: partial
    effects: {debited: 1, credited: 0}
    outcome: [ORPHAN, SAGA]
  the-takers-answer-gets-lost:
    summary: The money arrived, but the caller saw an error.
    faults: [{drop: taker -> transfer}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: [ORPHAN]
  the-giver-is-down:
    summary: The first call is refused, so nothing happened, and the app got an error. A clean failure.
    faults: [{down: giver, at: 0s, for: 10m}]
    result: refused
    effects: {debited: 0, credited: 0}
    outcome: []

allow:
  - {rule: HW403, because: "no undo and no hold; saga-with-hold has both"}
