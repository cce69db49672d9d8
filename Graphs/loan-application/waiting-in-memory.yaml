# Design (a): the application waits in a thread. The customer is told "accepted", and an officer approves a day
# later. Until then, the application exists only in memory.
name: waiting-in-memory
summary: A loan that waits for a human in memory. One deployment loses the application.
horizon: 7d
nodes:
  customer: {kind: client, do: [{call: loan}]}
  loan:
    team: loans
    concurrency: 100                    # each waiting application holds a thread
    do:
      - reply: accepted
      - {wait: approval, from: outside, takes: 26h, timeout: 3d, else: [{stop: expired}]}
      - {effect: money_paid}
workflow: {start: customer, core: [loan]}
expect: {once: [money_paid]}

scenarios:
  calm: {result: done, outcome: []}
  deployed-during-the-wait:
    summary: The customer was told "accepted". After the restart, nothing waits for the approval.
    faults: [{crash: loan, at: 2h}]
    result: lost
    effects: {money_paid: 0}
    outcome: [LOST]
  applied-twice:
    summary: A request that arrives twice is two applications, and one loan too many.
    faults: [{duplicate: customer -> loan}]
    result: done
    effects: {money_paid: 2}
    outcome: [DUP]

allow:
  - {rule: HW407, because: "the point of this file; split-handlers keeps a row for the reply, durable-wait a run"}
