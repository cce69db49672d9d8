# The worker is killed, and has no time to put its job back.
#| compare: effects
horizon: 1m
channels:
  letters: {product: sidekiq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer:
    trigger: letters
    do: [{effect: mail}, {compute: archive, takes: 35s}, {effect: upload}]
scenarios:
  killed-between-effects:
    faults:
      - {crash: mailer, after: mail}
