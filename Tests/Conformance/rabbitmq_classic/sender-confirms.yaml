# The control of sender-default: the sender turns on publisher confirms.
#| compare: effects
horizon: 1m
channels:
  letters: {product: rabbitmq_classic, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{send: letters, await: true}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-confirms:
    load: {count: 4, every: 6s}
    faults:
      - {down: mailer, at: 0s, for: 30s}
      - {pause: letters/broker, at: 4s, for: 18s}
      - {crash: letters/broker, at: 21s}
      - {crash: letters/log/1, at: 21s}
