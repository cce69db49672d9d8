# Three services check an order, and a Kafka Streams job counts their passes in a window.
# Modelled on confluentinc/kafka-streams-examples at 7b8c252. The reading is model-labelled; see README.md.
name: as-found
summary: A stream pipeline that counts a pass twice, and forgets an order when its window closes.
max_outage: 1h
rows:
  passes: {by: order_id, range: [0, 20], in: tally, expires: 5m}
  veto: {by: order_id, states: [cast], in: tally, expires: 5m}
  # The order's side of its joins with those two. Whichever side comes second publishes the decision.
  order: {by: order_id, states: [open], in: tally, expires: 5m}
  # The view from which the API answers.
  status: {by: order_id, states: [pending, decided], in: view}
workflow: {unique: [order_id]}
channels:
  orders: {product: kafka, key: order_id, start: earliest}
  checks: {product: kafka, key: order_id, start: earliest}
nodes:
  web: {kind: client, do: [{call: api, timeout: 10s}]}
  api: {concurrency: 10, do: [{publish: orders, event: created, await: true}]}
  details:
    trigger: {orders: {batch: 500, on_error: retry}}
    do: [{when: created, publish: checks, event: details_ok, await: false}]
  fraud:
    engine: kafka_streams
    checkpoint: 1ms
    trigger: orders
    do:
      - {when: created, write: spent}
      - when: created
        recorded: true
        weights: {fine: 1, over: 99}    # the scenarios follow an order that is over the limit
        choose:
          fine: [{publish: checks, event: fraud_ok}]
          over: [{publish: checks, event: fail}]
  inventory:
    engine: kafka_streams
    checkpoint: 1ms
    trigger: orders
    do:
      - {when: created, write: reserved}
      - {when: created, publish: checks, event: stock_ok}
  tally:
    engine: kafka_streams
    checkpoint: 1ms
    handlers:
      orders:
        - when: created
          do:
            - {write: order, to: open}
            - {read: passes, is: {0: [], 1: [], 2: []}, found: [{publish: orders, event: validated}]}
            - {read: veto, found: [{publish: orders, event: failed}]}
      checks:
        - when: fail
          do: [{write: veto, to: cast}, {read: order, found: [{publish: orders, event: failed}]}, {stop: vetoed}]
        - {write: passes, add: 1}
        - read: passes
          is: {0: [], 1: [], 2: []}
          found: [{read: order, found: [{publish: orders, event: validated}]}]
  view:
    engine: kafka_streams
    checkpoint: 1ms
    trigger: orders
    do:
      - {when: created, write: status, to: pending}
      - {when: validated, write: status, to: decided}
      - {when: failed, write: status, to: decided}
expect:
  once: [reserved, spent]
  exclusive: [[validated, failed]]
  implies: [{if: failed, not: reserved}, {if: {veto: cast}, then: failed}]
  ends: {status: [decided]}

scenarios:
  calm:
    summary: The order fails the fraud check, and its stock stays reserved.
    choose: [over]
    result: done
    outcome: [STATE]
  inventory-crashes:
    summary: The stock is reserved twice. The repeated pass counts as the third, and validates a failed order.
    faults: [{crash: inventory, after: work}]
    choose: [over]
    result: done
    effects: {reserved: 2}
    outcome: [DIVERGE, DUP, OOO, STATE]
  fraud-is-down-for-six-minutes:
    summary: Its result comes after the window has closed, so the order is never decided.
    faults: [{crash: fraud, before: work, restart: 6m}]
    choose: [over]
    result: partial
    outcome: [STATE, STUCK]
  result-is-lost:
    summary: The offset is committed while the result waits in the producer's buffer, and a crash empties that.
    faults: [{partition: details -> checks, for: 10s}, {crash: details, at: 8s}]
    choose: [over]
    result: partial
    outcome: [LOST, STATE]
  order-always-fails:
    summary: The record blocks its partition, and each restart adds to the customer's total.
    faults: [{poison: fraud/choose}]
    result: waiting
    outcome: [DUP, PARTIAL, STUCK]

allow:
  - {rule: HW103, because: "a defect that this file shows; repaired has dead-letter topics"}
  - {rule: HW105, because: "a defect that this file shows; repaired has `min_isr: 2`"}
  - {rule: HW503, because: "a defect that this file shows; repaired has exactly-once jobs"}
