# One Sidekiq process runs several jobs at once. Two payments for one account overwrite each other, with no fault.
channels:
  payments: {product: sidekiq, log: {protocol: ideal}, redrive: operations}
nodes:
  web: {kind: client, do: [{send: payments}]}
  worker:
    trigger: payments
    ack: after
    do:
      - {read: balance, row: account_id}
      - {write: balance, row: account_id, key: payment_id}
