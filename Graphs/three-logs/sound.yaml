# The same three logs with their defaults. Each acknowledges a record only when enough replicas have it to survive the
# loss of one and a change of leader. The machine faults of the other file then cost only time.
name: sound-logs
summary: Three logs that wait for a second copy, and the faults that then cost no more than time.
horizon: 10m
logs:
  quick: {protocol: kafka, acks: all}
  standing: {protocol: kafka, elr: true}
  thin: {protocol: bookkeeper, ack_quorum: 2}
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
expect: {once: [count, order, audit], rides_out: 5m}

scenarios:
  calm: {load: 1, result: done, outcome: []}
  the-leader-goes-before-its-followers-came:
    summary: The leader reaches no follower, so it acknowledges nothing. The record is resent to the new leader.
    faults:
      - {partition: [clicks/log/1, clicks/log/2], at: 0s, for: 30s}
      - {partition: [clicks/log/1, clicks/log/3], at: 0s, for: 30s}
      - {crash: clicks/log/1, at: 2s, restart: 2m}
      - {crash: clicks/broker, at: 2s, restart: 30s}
      - {crash: counter, at: 2s, restart: 1m}
    result: done
    effects: {count: 1}
    outcome: []
  the-last-replica-standing:
    summary: >-
      The replica that lost its disk is back first, but does not become the leader. The one that only hung leads when
      it resumes, and still has the record.
    faults:
      - {crash: orders/log/3, at: 1s, restart: 1m}
      - {pause: orders/log/2, at: 3s, for: 59s}
      - {crash: orders/log/1, at: 15s, disk: wipe, restart: 30s}
      - {crash: orders/broker, at: 15s, restart: 30s}
      - {crash: shop, at: 15s, restart: 1m}
    result: done
    effects: {order: 1}
    outcome: []
  one-disk-is-lost:
    summary: One bookie is not enough. The record is acknowledged only after the two others are back.
    faults:
      - {crash: audits/log/2, at: 0s, restart: 1m}
      - {crash: audits/log/3, at: 0s, restart: 1m}
      - {crash: audits/log/1, at: 2s, disk: wipe, restart: 2m}
      - {crash: audits/broker, at: 2s, restart: 30s}
      - {crash: archive, at: 2s, restart: 1m}
    result: done
    effects: {audit: 1}
    outcome: []
  a-record-that-nobody-can-work-on:
    summary: No log helps against a poison record. It is redelivered again and again.
    faults: [{poison: counter/count}]
    result: waiting
    effects: {count: 0}
    outcome: [STUCK]

allow: [{rule: HW103, because: "what becomes of a bad record is the subject of poisoned-partition"}]
