# Record 2 of 5 fails once; the code catches the error.
#| compare: effects
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: letters
    do: [{call: post, timeout: 3s}]
  post: {do: [{effect: mail}]}
scenarios:
  error-caught:
    load: {count: 5, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
      - {drop: mailer -> post, nth: 2}
