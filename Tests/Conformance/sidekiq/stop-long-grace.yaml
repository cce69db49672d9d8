# The control of stop-default: the job ends within the grace.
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
  stop-long-grace:
    faults:
      - {deploy: mailer, at: 2s, grace: 45s}
