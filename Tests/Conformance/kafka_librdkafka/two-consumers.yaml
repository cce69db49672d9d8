# Two consumers of one partition get a pair of records that check and then act for 40 s.
#| compare: effects
horizon: 2m
channels:
  letters: {product: kafka_librdkafka, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s}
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
  two-consumers:
    faults: []
