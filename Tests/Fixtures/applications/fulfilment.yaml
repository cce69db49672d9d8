# Three durable workflows, with their defects.
# Modelled on temporalio/reference-app-orders-go at 5e96c82, which was read and not run.
name: fulfilment
rows:
  status: {by: order_id, states: [pending, asking, processing, completed, cancelled, timed_out]}
workflow: {unique: [order_id]}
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
      - {call: api.insert, within: 5s}
      - {effect: reserve, key: order_id}
      - choose:
          available: []
          short:
            - {call: api.set_asking, within: 5s}
            - wait:
                amend: []
                cancel: [{call: api.set_cancelled, within: 5s}, {stop: cancelled}]
              from: outside
              timeout: 30s
              else: [{call: api.set_timed_out, within: 5s}, {stop: timed out}]
      - {call: api.set_processing, within: 5s}
      - each: 2
        by: part_id
        do:
          - {call: billing_api, key: part_id, is: {declined: [{stop: unpaid}]}}
          - {call: shipment, key: part_id, reliable: true, timeout: none}
      - {call: api.set_completed, within: 5s}
  billing_api:
    concurrency: 50
    do: [{call: billing, key: part_id, timeout: none, is: {declined: [{reply: declined}]}}]
  billing:
    engine: temporal
    dedup_window: forever
    timeout: 30s
    concurrency: 50
    do:
      - {compute: invoice, takes: 10ms}
      - do: [{call: fraud}, {call: cards, key: part_id}]
        retry: forever
        within: 30s
        on_error: [{reply: declined}]
  fraud: {concurrency: 50, do: [{write: tally}]}
  cards: {kind: external, idempotency: true, concurrency: 50, do: [{effect: charge, key: part_id}]}
  shipment:
    engine: temporal
    timeout: 5s
    concurrency: 50
    do:
      - {call: carrier, key: part_id}
      - {wait: delivered, from: outside}
      - {write: shipment_done, key: part_id}
  carrier: {kind: external, concurrency: 50, do: [{effect: booking, key: part_id}]}
expect:
  once: [charge, booking, tally]
  all_or_none: [[charge, booking]]
  ends: {status: [completed, cancelled, timed_out]}
  implies: [{if: {status: [cancelled, timed_out]}, not: reserve}]
