# The same on Kafka 4: the controller remembers every replica that cannot lack a confirmed record.
name: eligible
summary: A controller that remembers who was complete.
horizon: 10m
channels:
  orders:
    product: kafka
    start: earliest
    partitions: 1
    log: {protocol: kafka, replicas: 3, min_isr: 2}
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
    outcome: []
