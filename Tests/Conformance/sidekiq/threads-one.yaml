# The control of threads-default: the worker runs one job at a time.
#| compare: effects
horizon: 1m
channels:
  letters: {product: sidekiq}
nodes:
  shop: {kind: client, do: [{send: letters}, {send: letters}]}
  mailer:
    trigger: letters
    concurrency: 1
    do:
      - read: sent
        row: order_id
        missing: [{compute: render, takes: 2s}, {effect: mail}, {write: sent, row: order_id}]
scenarios:
  threads-one:
    load: {count: 10, every: 4s}
