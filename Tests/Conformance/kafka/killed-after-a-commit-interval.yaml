# The default consumer is killed in work that has outlasted the commit interval.
#| real: {defaults: [batch]}
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 500}}
    do: [{compute: render, takes: 8s}, {effect: mail}]
scenarios:
  killed-after-a-commit-interval:
    faults:
      - {crash: mailer, before: mail}
