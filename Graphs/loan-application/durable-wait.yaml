# Design (c): the wait is a step. The journal holds the run for days, the approval is stored beside it, and
# approval or expiry is decided in one place: whichever comes first ends the wait. There is no row to guard, and the
# handler reads from top to bottom like the process that it is.
name: durable-wait
summary: A loan that waits for a human in a journal. Paid or released, exactly one of the two.
horizon: 7d
nodes:
  customer: {kind: client, do: [{call: loan.apply, key: loan_id, timeout: 2s, retry: 3}]}
  loan:
    team: loans
    work: durable
    handlers:
      apply:
        - {write: credit_held, key: loan_id, undo: {write: credit_released, key: loan_id}}
        - reply: accepted
        - {call: officer, key: loan_id}                   # repeated until the officer has it
        - {wait: approval, timeout: 3d, else: [{fail: expired}]}
        - {effect: money_paid, key: loan_id}
      approve: [{signal: approval, key: loan_id}]
  officer:
    team: branch
    work: durable                       # the officer's backlog
    do: [{reply: received}, {compute: read_it, takes: 26h}, {call: loan.approve, key: loan_id}]
workflow: {start: customer, core: [loan, officer], must_complete: true}
expect:
  once: [money_paid]
  all_or_none: [[credit_held, money_paid]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  deployed-during-the-wait:
    summary: The run resumes from its journal and keeps waiting. The approval reaches it later.
    faults: [{crash: loan, at: 2h}]
    result: done
    effects: {money_paid: 1, credit_released: 0}
    outcome: []
  approved-twice:
    summary: The same approval under the same key is one approval.
    faults: [{duplicate: officer -> loan, nth: 2}]    # the first message is the reply "received"
    result: done
    effects: {money_paid: 1, credit_released: 0}
    outcome: []
  approved-after-it-expired:
    summary: The officer is away for 80 hours. The run is over, the credit released, and the approval an ORPHAN.
    faults: [{pause: officer, at: 1h, for: 80h}]
    result: undone
    effects: {money_paid: 0, credit_released: 1}
    outcome: [ORPHAN]
