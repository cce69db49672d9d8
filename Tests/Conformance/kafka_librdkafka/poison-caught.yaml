# Record 2 of 5 always fails; the code catches the error.
#| compare: effects
horizon: 5m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  poison-caught:
    load: {count: 5, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
      - {poison: mailer/mail, nth: 2}
