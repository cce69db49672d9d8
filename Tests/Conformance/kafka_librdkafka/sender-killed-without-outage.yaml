# A control of sender-killed: without the outage, the record has left the buffer before the kill.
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
  sender-killed-without-outage:
    load: {count: 2, every: 4s}
    faults:
      - {down: mailer, at: 0s, for: 15s}
      - {crash: shop, at: 6s}
