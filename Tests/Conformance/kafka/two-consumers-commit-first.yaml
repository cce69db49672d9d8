# As two-consumers, but each record is committed before its work. The partition still stays with its owner.
#| compare: effects
horizon: 2m
channels:
  letters: {product: kafka, partitions: 1, start: earliest, log: {protocol: raft, replicas: 1}, lease: 10s}
nodes:
  shop: {kind: client, do: [{publish: letters}, {publish: letters}]}
  mailer:
    trigger: letters
    instances: 2
    ack: before
    do:
      - read: sent
        row: order_id
        missing: [{compute: render, takes: 40s}, {effect: mail}, {write: sent, row: order_id}]
scenarios:
  two-consumers-commit-first:
    faults: []
