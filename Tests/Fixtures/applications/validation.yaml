# Three checks of an order, and a job that counts their passes in a window, with their defects.
# Modelled on confluentinc/kafka-streams-examples at 7b8c252, which was read and not run. Its mail service is left out.
name: validation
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
    trigger: orders
    do: [{when: created, publish: checks, event: pass, await: false}]
  fraud:
    engine: kafka_streams
    checkpoint: 1ms
    trigger: orders
    do:
      - {when: created, write: spent}
      - when: created
        recorded: true
        choose:
          fine: [{publish: checks, event: pass}]
          over: [{publish: checks, event: fail}]
  inventory:
    engine: kafka_streams
    checkpoint: 1ms
    trigger: orders
    do:
      - {when: created, write: reserved}
      - {when: created, publish: checks, event: pass}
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
        - when: pass
          do:
            - {write: passes, add: 1}
            - read: passes
              is: {0: [], 1: [], 2: []}
              found: [{read: order, found: [{publish: orders, event: validated}]}]
        - {when: fail, write: veto, to: cast}
        - {when: fail, read: order, found: [{publish: orders, event: failed}]}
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
