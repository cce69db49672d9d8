# Design (d): both accounts in one ledger. What fits into one transaction needs no protocol at all.
name: single-ledger
summary: Bank transfer inside one ledger. One transaction, never half done, and often the right answer.
nodes:
  app: {kind: client, do: [{call: ledger, retry: 3}]}
  ledger:
    team: ledger
    do:
      - tx:                             # with an inbox row, so that the app can retry
          - {write: debited}
          - {write: credited}
workflow: {start: app, core: [ledger], must_complete: true}
expect:
  once: [debited, credited]
  all_or_none: [[debited, credited]]
  rides_out: 10m

scenarios:
  calm: {result: done, outcome: []}
  the-ledger-dies-between-the-two:
    summary: The database rolls the debit back, and the app retries. No partial state was ever visible.
    faults: [{crash: ledger, after: debited}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: []
  the-answer-gets-lost:
    summary: The retry has the same id, so the ledger finds its inbox row. No second transfer.
    faults: [{drop: ledger -> app}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: []
  the-ledger-is-down:
    summary: All four attempts are refused, and the app gets an error. A clean failure is not an anomaly.
    faults: [{down: ledger, at: 0s, for: 10m}]
    result: refused
    effects: {debited: 0, credited: 0}
    outcome: []
  the-ledger-dies-after-the-commit:
    summary: The outage outlasts the app's retries. The money is transferred, but the app gets no answer.
    faults: [{crash: ledger, after: work, restart: 10m}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: [ORPHAN]

allow:
  - {rule: HW101, because: "the app has to ask; the inbox row makes it safe to ask as often as it likes"}
