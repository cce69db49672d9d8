# Three durable workflows with their defects. LOST at `billing`, and SAGA by a crash of `shipment`, are false.
name: fulfilment
rows:
  status: {by: order_id, states: [pending, asking, processing, completed, cancelled, timed_out]}
nodes:
  web: {kind: client, do: [{call: api.create, key: order_id, timeout: 1m}]}
  api:
    concurrency: 50
    handlers:
      create: [{call: order, key: order_id, timeout: 10s}]
      insert: [{write: status, from: [missing], to: pending, else: []}]
      set_asking: [{write: status, to: asking}]
      set_processing: [{write: status, to: processing}]
      set_completed: [{write: status, to: completed}]
      set_cancelled: [{write: status, to: cancelled}]
      set_timed_out: [{write: status, to: timed_out}]
  order:
    engine: temporal
    dedup_window: forever
    timeout: 30s
    concurrency: 50
    do:
      - {reply: created}
      - {call: api.insert, timeout: 5s, retry: &five {timeout: 0, failed: 2, refused: 2}}
      - {effect: reserve, key: order_id}
      - choose:
          available: []
          short:
            - {call: api.set_asking, timeout: 5s, retry: *five}
            - {call: customer, await: false}
            - {wait: action, timeout: 30s, else: [{call: api.set_timed_out, timeout: 5s, retry: *five}, {stop: timed out}]}
            - choose:
                amend: []
                cancel: [{call: api.set_cancelled, timeout: 5s, retry: *five}, {stop: cancelled}]
      - {call: api.set_processing, timeout: 5s, retry: *five}
      - each: 2
        do:
          - {call: billing_api, key: part_id, on_error: {declined: [{stop: unpaid}]}}
          - {call: shipment, key: part_id, reliable: true, timeout: none}
      - {call: api.set_completed, timeout: 5s, retry: *five}
  customer: {kind: external, do: [{wait: 10s}, {signal: action}]}
  billing_api:
    concurrency: 50
    do: [{call: billing, key: part_id, timeout: none, on_error: {declined: [{fail: declined}]}}]
  billing:
    engine: temporal
    dedup_window: forever
    concurrency: 50
    timeout: 30s
    retry: {timeout: 0, failed: 4, refused: 4}
    do:
      - {compute: invoice, takes: 10ms}
      - {call: fraud, on_error: [{fail: declined}]}
      - {call: cards, key: part_id, on_error: [{fail: declined}]}
  fraud: {concurrency: 50, do: [{write: tally}]}
  cards: {kind: external, idempotency: true, concurrency: 50, do: [{effect: charge, key: part_id}]}
  shipment:
    engine: temporal
    timeout: 5s
    concurrency: 50
    do:
      - {call: carrier, key: part_id}
      - {wait: delivered}
      - {write: shipment_done, key: part_id}
  carrier:
    kind: external
    concurrency: 50
    do: [{effect: booking, key: part_id}, {reply: booked}, {wait: 1h}, {signal: delivered}]
expect:
  once: [charge, booking, tally]
  all_or_none: [[charge, booking]]
  ends: {status: [completed, cancelled, timed_out]}
  implies: [{if: {status: [cancelled, timed_out]}, not: reserve}]
