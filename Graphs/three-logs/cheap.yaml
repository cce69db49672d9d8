# Three records of one order in three logs, each with one setting that saves a wait. Two acknowledge a record that only
# one machine has. The third does not wait for a replica with the data, and lets one with an empty disk lead.
name: cheap-logs
summary: Three logs that trust a single machine, and for each the faults that lose an acknowledged record.
horizon: 10m
logs:
  quick: {protocol: kafka, acks: 1}
  standing: {protocol: kafka, weaken: {protocol_version: v3_5}}
  thin: {protocol: bookkeeper, ack_quorum: 1}
channels:
  clicks: {product: kafka, start: earliest, key: order_id, partitions: 3, log: quick}
  orders: {product: kafka, start: earliest, key: order_id, partitions: 3, log: standing}
  audits: {kind: topic, key: order_id, log: thin}
nodes:
  web: {kind: client, do: [{publish: clicks}, {publish: orders}, {publish: audits}]}
  counter: {trigger: {clicks: {batch: 1, on_error: retry}}, latency: 20s, do: [{write: count, key: order_id}]}
  shop: {trigger: {orders: {batch: 1, on_error: retry}}, latency: 20s, do: [{write: order, key: order_id}]}
  archive: {trigger: audits, latency: 20s, do: [{write: audit, key: order_id}]}
workflow: {start: web, core: [counter, shop, archive], must_complete: true}
expect: {once: [count, order, audit]}

scenarios:
  calm: {load: 1, result: done, outcome: []}
  the-leader-goes-before-its-followers-came:
    summary: >-
      The leader cannot reach its followers, and does not wait for them. It crashes, one of them leads, and the
      acknowledged record is truncated when the old leader comes back.
    faults:
      - {partition: [clicks/log/1, clicks/log/2], at: 0s, for: 30s}
      - {partition: [clicks/log/1, clicks/log/3], at: 0s, for: 30s}
      - {crash: clicks/log/1, at: 2s, restart: 2m}
      - {crash: clicks/broker, at: 2s, restart: 30s}
      - {crash: counter, at: 2s, restart: 1m}
    result: partial
    effects: {count: 0}
    outcome: [LOST]
  the-last-replica-standing:
    summary: >-
      All three have the record. Two are down when the disk of the third is replaced.
      Kafka 3.5 lets it lead again, and the two that come back truncate their logs to its empty one.
    faults:
      - {crash: orders/log/3, at: 1s, restart: 1m}
      - {pause: orders/log/2, at: 3s, for: 59s}
      - {crash: orders/log/1, at: 15s, disk: wipe, restart: 30s}
      - {crash: orders/broker, at: 15s, restart: 30s}
      - {crash: shop, at: 15s, restart: 1m}
    result: partial
    effects: {order: 0}
    outcome: [LOST]
  one-disk-is-lost:
    summary: Two bookies are down, and one acknowledges. Its disk had the only copy.
    faults:
      - {crash: audits/log/2, at: 0s, restart: 1m}
      - {crash: audits/log/3, at: 0s, restart: 1m}
      - {crash: audits/log/1, at: 2s, disk: wipe, restart: 2m}
      - {crash: audits/broker, at: 2s, restart: 30s}
      - {crash: archive, at: 2s, restart: 1m}
    result: partial
    effects: {audit: 0}
    outcome: [LOST]
  a-record-that-nobody-can-work-on:
    summary: No log helps against a poison record. It is redelivered again and again.
    faults: [{poison: counter/count}]
    result: waiting
    effects: {count: 0}
    outcome: [STUCK]

allow:
  - {rule: HW105, because: "the point of this file; sound has the same logs as they come"}
  - {rule: HW103, because: "what becomes of a bad record is the subject of poisoned-partition"}
