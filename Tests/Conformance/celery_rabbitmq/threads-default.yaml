# One default worker gets ten pairs of jobs that check and then act. It needs two cores or more.
#| compare: effects
#| real: {defaults: [concurrency]}
horizon: 1m
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}, {send: letters}]}
  mailer:
    trigger: letters
    concurrency: 2
    do:
      - read: sent
        row: order_id
        missing: [{compute: render, takes: 2s}, {effect: mail}, {write: sent, row: order_id}]
scenarios:
  threads-default:
    load: {count: 10, every: 4s}
