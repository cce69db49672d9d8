# Design (a): the application waits in a thread. The customer is told "accepted", and the officer calls back a day
# later. Until then, the application exists only in memory.
name: waiting-in-memory
summary: A loan that waits for a human in memory. One deployment loses the application.
horizon: 7d
nodes:
  customer: {kind: client, do: [{call: loan.apply}]}
  loan:
    team: loans
    concurrency: 100                    # each waiting application holds a thread
    handlers:
      apply:
        - {call: officer, await: false}
        - reply: accepted
        - {wait: approval, timeout: 3d}
        - {effect: money_paid}
      approve: [{signal: approval, key: loan_id}]
  officer: {team: branch, do: [{compute: read_it, takes: 26h}, {call: loan.approve, key: loan_id, retry: 3}]}
workflow: {start: customer, core: [loan, officer]}
expect: {once: [money_paid]}

scenarios:
  calm: {result: done, outcome: []}
  deployed-during-the-wait:
    summary: The customer was told "accepted". A day later the approval arrives, and matches no application.
    faults: [{crash: loan, at: 2h}]
    result: lost
    effects: {money_paid: 0}
    outcome: [LOST, ORPHAN]
  approved-twice:
    summary: The first approval ends the wait, and the second one matches no wait.
    faults: [{duplicate: officer -> loan}]
    result: done
    effects: {money_paid: 1}
    outcome: [ORPHAN]
  applied-twice:
    summary: A request that arrives twice is two applications, and one loan too many.
    faults: [{duplicate: customer -> loan}]
    result: done
    effects: {money_paid: 2}
    outcome: [DUP]

allow:
  - {rule: HW407, because: "the point of this file; split-handlers keeps a row for the reply, durable-wait a run"}
