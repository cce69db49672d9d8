# As sender-short-outage, but the design describes the sender with `await: false`.
#| compare: effects
#| real: {defaults: [await]}
#| limit: {model: [mail=1], because: "`await: false` sends once, and a live producer repeats until its timeout"}
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters, await: false}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-unawaited:
    load: {count: 2, every: 4s}
    faults:
      - {down: mailer, at: 0s, for: 15s}
      - {crash: letters/broker, at: 2s, restart: 10s}
      - {crash: letters/log/1, at: 2s, restart: 10s}
