# check: PASS
# assumes: account_id
# An account is debited once in its life, and the report says that it takes the key for unique.
channels:
  transfers: {kind: topic, key: account_id, dlq: true, redrive: ops}
nodes:
  app: {kind: client, do: [{publish: transfers}]}
  ledger: {trigger: transfers, do: [{effect: debit, key: account_id}]}
workflow: {unique: [transfer_id]}
expect: {once: [{debit: transfer_id}]}
