# A job outlasts the default grace of an orderly stop.
#| compare: effects
#| real: {defaults: [grace]}
horizon: 1m
channels:
  letters: {product: sidekiq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer:
    trigger: letters
    do: [{effect: mail}, {compute: archive, takes: 35s}, {effect: upload}]
scenarios:
  stop-default:
    faults:
      - {deploy: mailer, at: 2s, grace: 25s}
