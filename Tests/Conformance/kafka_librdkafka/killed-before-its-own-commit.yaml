# The control of killed-after-a-commit-interval: the code commits after the work.
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {commit: batch}}
    ack: after
    do: [{compute: render, takes: 8s}, {effect: mail}]
scenarios:
  killed-before-its-own-commit:
    faults:
      - {crash: mailer, before: mail}
