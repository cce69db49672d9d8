# One record at three brokers. Two are away for a minute, and the third loses its disk. In Kafka 3.5 the controller
# keeps only the set of replicas in sync, and the last one stays in it, whatever becomes of its disk.
name: last-standing
summary: A controller that remembers only who was in sync last.
horizon: 10m
channels:
  orders:
    product: kafka
    start: earliest
    partitions: 1
    log: {protocol: kafka, replicas: 3, min_isr: 2, weaken: {protocol_version: v3_5}}
nodes:
  shop: {kind: client, do: [{publish: orders}]}
  kitchen:
    trigger: {orders: {batch: 1, on_error: retry}}
    latency: 20s
    work: idempotent
    do: [{effect: meal, key: order_id}]
expect: {once: [meal]}

scenarios:
  the-last-one-loses-its-disk:
    faults:
      - {crash: orders/log/3, at: 1s, restart: 1m}
      - {pause: orders/log/2, at: 3s, for: 59s}
      - {crash: orders/log/1, at: 15s, disk: wipe, restart: 30s}
      - {crash: orders/broker, at: 15s, restart: 30s}
      - {crash: kitchen, at: 15s, restart: 1m}
    outcome: [LOST]
