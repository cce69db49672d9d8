# Design (b): the wait is a row in a database and a delayed message. Each handler of `loan` ends at once, so a restart
# during the wait loses nothing. Approval and expiry are two handlers that do not know of each other; what keeps them
# apart is the guard on the row, one settlement per loan. The second handler finds the loan settled and does nothing.
name: split-handlers
summary: A loan as rows and timers. Its wait survives a restart, and depends on the guard on one row.
horizon: 7d
channels:
  reviews: {kind: queue, dlq: true, redrive: team-branch}
  expiries: {kind: queue, dlq: true, redrive: team-loans}
nodes:
  customer: {kind: client, do: [{call: loan.apply, key: loan_id, retry: 3}]}
  loan:
    team: loans
    handlers:
      apply:
        - tx:
            - {write: application, key: loan_id}
            - {send: reviews, key: loan_id}
            - {send: expiries, key: loan_id, delay: 3d}     # the timer, stored before the customer is told anything
      approve: [{write: settled, key: loan_id}]             # paid, unless it is settled already
      expiries: [{write: settled, key: loan_id}]            # refused, unless it is settled already
  officer:
    team: branch
    work: durable                       # the officer's backlog: an application stays there until it is done
    trigger: reviews
    do: [{compute: read_it, takes: 26h}, {call: loan.approve, key: loan_id}]
workflow: {start: customer, core: [loan, officer], must_complete: true}
expect:
  once: [application, settled]          # without its key: DUP, which is a loan both paid and refused
  all_or_none: [[application, settled]]
  rides_out: 5m

scenarios:
  calm:
    summary: Approved after a day. Two days later the expiry still fires, and finds nothing to do.
    result: done
    effects: {settled: 1}
    outcome: []
  deployed-during-the-wait:
    summary: The restart changes nothing. The approval settles the loan, and the expiry still arrives.
    faults: [{crash: loan, at: 2h}]
    result: done
    effects: {settled: 1}
    outcome: []
  approved-twice:
    summary: The second approval finds the loan settled.
    faults: [{duplicate: officer -> loan}]
    result: done
    effects: {settled: 1}
    outcome: []
  approved-after-it-expired:
    summary: >-
      The officer is away for 80 hours, so the expiry settles the loan. The late approval is answered with ok, and
      writes nothing.
    faults: [{pause: officer, at: 1h, for: 80h}]
    result: done
    effects: {settled: 1}
    outcome: []
