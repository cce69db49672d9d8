# Design (b): the wait is a row in a database and a delayed message. Each handler of `loan` ends at once, so a restart
# during the wait loses nothing. Approval and expiry are two handlers that do not know of each other; what keeps them
# apart is the guard on the row, one settlement per loan. The second handler finds the loan settled and does nothing.
name: split-handlers
summary: A loan as rows and timers. Its wait survives a restart, and depends on the guard on one row.
horizon: 7d
rows:
  application: {by: loan_id, states: [open, approved, expired]}
channels:
  payouts: {kind: queue, dlq: true, redrive: team-loans}
  expiries: {kind: queue, dlq: true, redrive: team-loans}
nodes:
  branch:                               # submits the application, and a day later the approval
    kind: client
    backoff: [1s, 1m, 5m]
    do: [{call: loan.apply, key: loan_id, retry: 3}, {wait: 26h}, {call: loan.approve, key: loan_id, retry: 3}]
  loan:
    team: loans
    handlers:
      apply:
        - tx:
            - {write: application, to: open}
            - {send: expiries, key: loan_id, delay: 3d}     # the timer, stored before the customer is told anything
      approve:
        - tx:
            - {write: application, from: [open], to: approved, else: [{stop: settled}]}
            - {send: payouts, key: loan_id}
      expiries:
        - tx:
            - {write: application, from: [open], to: expired, else: [{stop: settled}]}
            - {write: refusal}
      payouts: [{effect: money_paid, key: loan_id}]
workflow: {start: branch, core: [loan], unique: [loan_id]}
expect:
  ends: {application: [approved, expired]}
  once: [money_paid]
  exclusive: [[money_paid, refusal]]
  implies: [{if: money_paid, then: {application: approved}, always: true}]
  rides_out: 5m

scenarios:
  calm:
    summary: Approved after a day. Two days later the expiry still fires, and finds nothing to do.
    result: done
    effects: {money_paid: 1}
    outcome: []
  deployed-during-the-wait:
    summary: The restart changes nothing. The approval settles the loan, and the expiry still arrives.
    faults: [{crash: loan, at: 2h}]
    result: done
    effects: {money_paid: 1}
    outcome: []
  approved-twice:
    summary: The second approval finds the loan settled.
    faults: [{duplicate: branch -> loan, nth: 2}]
    result: done
    effects: {money_paid: 1}
    outcome: []
  approved-after-it-expired:
    summary: >-
      The officer is away for 80 hours, so the expiry settles the loan. The late approval is answered with ok, and
      writes nothing.
    faults: [{pause: branch, at: 1h, for: 80h}]
    result: done
    effects: {money_paid: 0, refusal: 1}
    outcome: []
