# The default sender sends one message, and three more to a frozen broker, which is then killed.
#| compare: effects
#| real: {defaults: [await]}
horizon: 1m
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters, await: false}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-default:
    load: {count: 4, every: 6s}
    faults:
      - {down: mailer, at: 0s, for: 30s}
      - {pause: letters/broker, at: 4s, for: 18s}
      - {crash: letters/broker, at: 21s}
      - {crash: letters/log/1, at: 21s}
