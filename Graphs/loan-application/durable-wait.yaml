# Design (c): the wait is a step. The journal holds the run for days, the approval is stored beside it, and
# approval or expiry is decided in one place: whichever comes first ends the wait. There is no row to guard, and the
# handler reads from top to bottom like the process that it is.
name: durable-wait
summary: A loan that waits for a human in a journal. Paid or released, exactly one of the two.
horizon: 7d
nodes:
  customer: {kind: client, do: [{call: loan, key: loan_id, timeout: 2s, retry: 3}]}
  loan:
    team: loans
    work: durable
    do:
      - {write: credit_held, key: loan_id, undo: {write: credit_released, key: loan_id}}
      - reply: accepted
      - {wait: approval, from: outside, takes: 26h, timeout: 3d, else: [{fail: expired}]}
      - {effect: money_paid, key: loan_id}
workflow: {start: customer, core: [loan]}
expect:
  once: [money_paid]
  all_or_none: [[credit_held, money_paid]]
  implies: [{if: money_paid, then: approval, always: true}]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  deployed-during-the-wait:
    summary: The run resumes from its journal and keeps waiting. The approval reaches it later.
    faults: [{crash: loan, at: 2h}]
    result: done
    effects: {money_paid: 1, credit_released: 0}
    outcome: []
  applied-twice:
    summary: The second request finds the run that the first one started.
    faults: [{duplicate: customer -> loan}]
    result: done
    effects: {money_paid: 1, credit_released: 0}
    outcome: []
