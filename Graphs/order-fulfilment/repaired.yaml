# The same workflows, repaired: no activity has a deadline, and a cancelled order releases its reservation.
name: repaired
summary: Three durable workflows that retry until an accepted order is done.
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
      set_asking: [{write: status, from: [pending], to: asking, else: []}]
      set_processing: [{write: status, from: [pending, asking], to: processing, else: []}]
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
      - {call: api.insert}
      - {effect: reserve, key: order_id}
      - weights: {available: 9, short: 1}
        choose:
          available: []
          short:
            - {call: api.set_asking}
            - wait:
                amend: []
                cancel:
                  - {effect: release, key: order_id, cancels: reserve}
                  - {call: api.set_cancelled}
                  - {stop: cancelled}
              from: outside
              timeout: 30s
              else:
                - {effect: release, key: order_id, cancels: reserve}
                - {call: api.set_timed_out}
                - {stop: timed out}
      - {call: api.set_processing}
      - each: 2
        by: part_id
        do:
          - {call: billing_api, key: part_id}
          - {call: shipment, key: part_id, reliable: true, timeout: none}
      - {call: api.set_completed}
  billing_api:
    concurrency: 50
    do: [{call: billing, key: part_id, timeout: 20s}]
  billing:
    engine: temporal
    dedup_window: forever
    timeout: 30s
    concurrency: 50
    do:
      - {compute: invoice, takes: 10ms}
      - {call: fraud, key: part_id}
      - {call: cards, key: part_id}
  fraud: {concurrency: 50, do: [{write: tally, key: part_id}]}
  cards: {kind: external, idempotency: true, concurrency: 50, do: [{effect: charge, key: part_id}]}
  shipment:
    engine: temporal
    timeout: 5s
    concurrency: 50
    do:
      - {call: carrier, key: part_id}
      - {wait: delivered, from: outside, timeout: 7d, else: [{effect: inquiry}]}
      - {write: shipment_done, key: part_id}
  carrier: {kind: external, concurrency: 50, do: [{effect: booking, key: part_id}]}
expect:
  once: [charge, booking, tally]
  at_most_once: [inquiry]
  all_or_none: [[charge, booking]]
  ends: {status: [completed, cancelled, timed_out]}
  implies: [{if: {status: [cancelled, timed_out]}, not: reserve}]
  tolerate:
    - {anomaly: DUP, of: inquiry, because: "mail takes no key, and a second inquiry is harmless"}

scenarios:
  calm: {choose: [available], result: done, outcome: []}
  some-orders-are-cancelled:
    load: 20
    choose: [short, cancel, available]
    result: {done: 19, undone: 1}
    outcome: []
  status-api-restarts:
    faults: [{crash: api, before: set_processing/status, restart: 10s}]
    choose: [available]
    result: done
    effects: {booking: 2}
    outcome: []
  card-provider-restarts:
    faults: [{crash: cards, after: charge, restart: 1m}]
    choose: [available]
    result: done
    effects: {charge: 2, booking: 2}
    outcome: []
  fraud-request-is-lost:
    faults: [{drop: billing -> fraud}]
    choose: [available]
    result: done
    effects: {charge: 2}
    outcome: []
  charge-is-retried:
    faults: [{down: cards, at: 0s, for: 5s}]
    choose: [available]
    result: done
    effects: {tally: 2}
    outcome: []
