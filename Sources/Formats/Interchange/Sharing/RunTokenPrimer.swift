/// A saved run like most: what `SmallText` has learnt before it sees the run that is to be shared.
///
/// Part of the format of tokens, version 1: another text here makes every older token unreadable.
let sharedRunPrimer = #"""
  {
    "schema": "headway.run/1",
    "engine": "0.1.0",
    "graph": {
      "file": "checkout.yaml",
      "digest": "",
      "text": "# yaml-language-server: $schema=headway.schema.json\nname: orders\nsummary: The customer who pays and the service that does not answer.\nchannels:\n  events: {kind: topic, key: order_id, partitions: 3, schema: order.v1, log: {protocol: kafka, replicas: 3, min_isr: 2}}\n  jobs: {kind: queue, dlq: true, max_deliveries: 5, lease: 30s, fifo: true}\nnodes:\n  web: {kind: client, team: front, do: [{call: order, key: order_id, timeout: 2s, retry: 3}]}\n  order:\n    work: durable\n    handlers:\n      place:\n        - {write: order, key: order_id}\n        - {reply: accepted}\n        - {call: payment.charge, key: order_id, timeout: 5s, retry: 5, undo: {call: payment.refund, key: order_id}}\n        - tx: [{write: order}, {send: jobs}, {publish: events, event: OrderPlaced, key: order_id}]\n  payment: {kind: external, idempotency: true, latency: 100ms, availability: 99.9%}\n  worker: {trigger: jobs, work: idempotent, do: [{effect: shipment, key: order_id}]}\n  mailer: {trigger: events, work: transactional, do: [{effect: email}]}\nworkflow: {start: web, core: [order, payment], must_complete: true}\nexpect: {once: [charge], all_or_none: [[order, charge]], compensated_by: {charged: refunded}}\n\nscenarios:\n  payment-dies-after-charging:\n    summary: The charge happened, the answer did not arrive, and the retry does it a second time.\n    load: {count: 2, every: 10ms}\n    faults: [{crash: payment, after: work, restart: 10m}, {down: order, at: 0s, for: 10m}]\n    outcome: [DUP, LOST, ORPHAN, PARTIAL, STUCK, SAGA]\n\nallow:\n  - {rule: HW201, on: order, because: \"what is lost here is done again by the next one\"}\n"
    },
    "seed": 1,
    "logs": "replicated",
    "scenario": "calm",
    "load": {
      "count": 1,
      "everyMicroseconds": 0,
      "same": []
    },
    "faults": [
      "{crash: payment, after: work}"
    ],
    "expected": {
      "verdict": "fail",
      "outcome": ["DUP", "ORPHAN"],
      "failed": 0,
      "complete": true
    },
    "hashes": {
      "every": 64,
      "values": [],
      "final": ""
    },
    "actions": [
      "trigger 0 1",
      "fire 0 0",
      "fire 0 0",
      "deliver 0 0",
      "fire 1 0",
      "deliver 0 1",
      "fire 2 0",
      "fire 2 0",
      "crash 3 keep",
      "restart 3",
      "deliver 0 2",
      "deliver 0 3",
      "sync 6",
      "deliver 1 4",
      "sync 7",
      "sync 8",
      "deliver 1 5",
      "deliver 2 6",
      "deliver 0 7"
    ]
  }

  """#
