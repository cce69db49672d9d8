# The default consumer is killed in work that has outlasted the commit interval.
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: letters
    do: [{compute: render, takes: 8s}, {effect: mail}]
scenarios:
  killed-after-a-commit-interval:
    faults:
      - {crash: mailer, before: mail}
