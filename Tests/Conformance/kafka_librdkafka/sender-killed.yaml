# As sender-unawaited, but the sender is killed in the outage, with its second record in the buffer.
#| compare: effects
#| real: {defaults: [await]}
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters, await: false}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-killed:
    load: {count: 2, every: 4s}
    faults:
      - {down: mailer, at: 0s, for: 15s}
      - {crash: letters/broker, at: 2s, restart: 10s}
      - {crash: letters/log/1, at: 2s, restart: 10s}
      - {crash: shop, at: 6s}
