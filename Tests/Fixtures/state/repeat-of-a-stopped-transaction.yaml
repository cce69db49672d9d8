# check: INCOMPLETE
# The second request has the key of the first, so it stops where the transaction of that one has stopped.
rows:
  loan: {by: loan_id, states: [open, approved, expired], initial: expired}
channels:
  payouts: {kind: queue, dlq: true, redrive: loans}
nodes:
  branch: {kind: client, do: [{call: desk, key: loan_id, retry: 3}]}
  desk:
    do: [{tx: [{write: loan, from: [open], to: approved, else: [{stop: settled}]}, {send: payouts, key: loan_id}]}]
  bank: {trigger: payouts, do: [{effect: payout, key: loan_id}]}
expect: {once: [payout]}
