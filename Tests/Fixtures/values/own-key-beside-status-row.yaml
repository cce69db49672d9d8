# check: PASS
# Two transfers from one open account each deserve their payout, and the key says so.
rows:
  account: {by: account_id, states: [open, closed], initial: open}
channels:
  transfers: {kind: queue, dlq: true, redrive: bank}
nodes:
  app: {kind: client, do: [{send: transfers}]}
  teller:
    trigger: transfers
    do:
      - {write: account, from: [open], else: [{stop: closed}]}
      - {effect: payout, key: transfer_id}
expect: {once: [payout]}
