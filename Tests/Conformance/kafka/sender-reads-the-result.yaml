# The control of sender-default: the sender reads the result, and sends again.
#| compare: effects
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters, await: true}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-reads-the-result:
    load: {count: 2, every: 4s}
    faults:
      - {down: mailer, at: 0s, for: 165s}
      - {crash: letters/broker, at: 2s, restart: 160s}
      - {crash: letters/log/1, at: 2s, restart: 160s}
