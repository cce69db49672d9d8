# Three Temporal workflows reserve an order, and charge and ship each of its parts.
# Modelled on temporalio/reference-app-orders-go at 5e96c82. The reading is model-labelled; see README.md.
name: as-found
summary: Three durable workflows whose deadlines give up on accepted orders.
max_outage: 1h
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
      - weights: {available: 9, short: 1}
        choose:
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

scenarios:
  calm: {choose: [available], result: done, outcome: []}
  some-orders-are-cancelled:
    summary: An order that lacks an item ends, and keeps the rest reserved.
    load: 20
    choose: [short, cancel, available]
    result: done
    outcome: [STATE]
  status-api-restarts:
    summary: A status update misses its deadline of five seconds, which fails the whole order.
    faults: [{crash: api, before: set_processing/status, restart: 10s}]
    choose: [available]
    result: partial
    effects: {reserve: 1, booking: 0}
    outcome: [STUCK]
  card-provider-restarts:
    summary: The timeout counts as a decline, so a part is charged and never shipped.
    faults: [{crash: cards, after: charge, restart: 1m}]
    choose: [available]
    result: partial
    effects: {charge: 1, booking: 0}
    outcome: [PARTIAL, SAGA]
  fraud-request-is-lost:
    summary: One attempt uses up the deadline, and a good card counts as declined.
    faults: [{drop: billing -> fraud}]
    choose: [available]
    result: partial
    effects: {charge: 1}
    outcome: [LOST]
  charge-is-retried:
    summary: Each attempt adds the amount to the customer's total again.
    faults: [{down: cards, at: 0s, for: 5s}]
    choose: [available]
    result: done
    outcome: [DUP]

allow:
  - {rule: HW202, because: "a defect that this file shows; repaired gives `tally` a key"}
