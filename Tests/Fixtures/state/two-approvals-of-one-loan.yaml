# check: PASS
# One approval is rolled back, the other finds the loan expired, and the retry of the first repeats that.
horizon: 7d
rows:
  application: {by: loan_id, states: [open, approved, expired]}
channels:
  payouts: {kind: queue, dlq: true, redrive: team-loans}
  expiries: {kind: queue, dlq: true, redrive: team-loans}
nodes:
  branch:
    kind: client
    backoff: [1s, 1m, 5m]
    do: [{call: loan.apply, key: loan_id, retry: 3}, {wait: 26h}, {call: loan.approve, key: loan_id, retry: 3}]
  loan:
    team: loans
    handlers:
      apply:
        - tx:
            - {write: application, from: [missing], to: open, else: [{stop: known}]}
            - {send: expiries, key: loan_id, delay: 3d}
      approve:
        - tx:
            - {write: application, from: [open], to: approved, else: [{stop: settled}]}
            - {send: payouts, key: loan_id}
      expiries: [{write: application, from: [open], to: expired, else: []}]
      payouts: [{effect: money_paid, key: loan_id}]
workflow: {start: branch, core: [loan]}
expect:
  ends: {application: [approved, expired]}
  implies:
    - {if: money_paid, then: {application: approved}}
    - {if: {application: approved}, then: money_paid}
  rides_out: 5m
