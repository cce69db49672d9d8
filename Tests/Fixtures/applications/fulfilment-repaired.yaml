# The main path of the fulfilment, repaired.
name: fulfilment
max_outage: 1h
rows:
  status: {by: order_id, states: [pending, processing, completed]}
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  api:
    concurrency: 50
    handlers:
      insert: [{write: status, from: [missing], to: pending, else: []}]
      set_processing: [{write: status, from: [pending], to: processing, else: []}]
      set_completed: [{write: status, to: completed}]
  order:
    engine: temporal
    dedup_window: forever
    timeout: 30s
    concurrency: 50
    do:
      - {reply: created}
      - {call: api.insert, timeout: 5s}
      - {call: api.set_processing, timeout: 5s}
      - {call: billing, key: order_id}
      - {call: shipment, key: order_id, reliable: true, timeout: none}
      - {call: api.set_completed, timeout: 5s}
  billing:
    engine: temporal
    dedup_window: forever
    concurrency: 50
    timeout: 30s
    do: [{do: [{call: fraud}, {call: cards, key: order_id}], retry: forever}]
  fraud: {concurrency: 50, do: [{write: tally, key: order_id}]}
  cards: {kind: external, idempotency: true, concurrency: 50, do: [{effect: charge, key: order_id}]}
  shipment:
    engine: temporal
    timeout: 5s
    concurrency: 50
    do:
      - {call: carrier, key: order_id}
      - {wait: delivered, from: outside, timeout: 10m, else: [{effect: inquiry, key: order_id}]}
  carrier:
    kind: external
    idempotency: true
    concurrency: 50
    do: [{effect: booking, key: order_id}]
expect:
  once: [charge, booking, tally]
  all_or_none: [[charge, booking]]
  implies: [{if: booking, then: charge, always: true}]
  ends: {status: [completed]}
