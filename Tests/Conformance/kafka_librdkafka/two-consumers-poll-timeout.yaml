# As two-consumers, but only 10 s are allowed between polls, so the partition moves during the work.
#| compare: effects
horizon: 2m
channels:
  letters: {product: kafka_librdkafka, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s, max_hold: 10s}
nodes:
  shop: {kind: client, do: [{publish: letters}, {publish: letters}]}
  mailer:
    trigger: letters
    instances: 2
    do:
      - read: sent
        row: order_id
        missing: [{compute: render, takes: 40s}, {effect: mail}, {write: sent, row: order_id}]
scenarios:
  two-consumers-poll-timeout:
    faults: []
