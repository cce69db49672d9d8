# The same pipeline, repaired. Every job commits its state with its offsets, and drops a repeated order. The windows
# outlast the longest outage, and a failed order gives its stock back.
name: repaired
summary: A stream pipeline with exactly-once jobs, long windows and dead-letter topics.
max_outage: 1h
rows:
  passes: {by: order_id, range: [0, 3], in: tally, expires: 1d}
  veto: {by: order_id, states: [cast], in: tally, expires: 1d}
  order: {by: order_id, states: [open], in: tally, expires: 1d}
  status: {by: order_id, states: [pending, decided], in: view}
  inspected: {by: order_id, states: [done], in: details}
  scored: {by: order_id, states: [done], in: fraud}
  stock: {by: order_id, states: [reserved, released], in: inventory}
workflow: {unique: [order_id]}
logs:
  cluster: {protocol: kafka, replicas: 3, min_isr: 2}
channels:
  orders: {product: kafka, key: order_id, start: earliest, log: cluster, dlq: true, redrive: operations}
  checks: {product: kafka, key: order_id, start: earliest, log: cluster, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{call: api, timeout: 10s}]}
  api: {concurrency: 10, do: [{publish: orders, event: created, await: true}]}
  details:
    engine: kafka_streams
    guarantee: exactly_once
    trigger: orders
    do:
      - {when: created, write: inspected, from: [missing], to: done, else: [{stop: known}]}
      - {when: created, publish: checks, event: details_ok}
  fraud:
    engine: kafka_streams
    guarantee: exactly_once
    trigger: orders
    do:
      - {when: created, write: scored, from: [missing], to: done, else: [{stop: known}]}
      - {when: created, write: spent}
      - when: created
        recorded: true
        weights: {fine: 1, over: 99}    # the scenarios follow an order that is over the limit
        choose:
          fine: [{publish: checks, event: fraud_ok}]
          over: [{publish: checks, event: fail}]
  inventory:
    engine: kafka_streams
    guarantee: exactly_once
    trigger: orders
    do:
      - {when: created, write: stock, from: [missing], to: reserved, else: [{stop: known}]}
      - {when: created, publish: checks, event: stock_ok}
      - {when: failed, write: stock, to: released}
  tally:
    engine: kafka_streams
    guarantee: exactly_once
    handlers:
      orders:
        - when: created
          do:
            - {write: order, from: [missing], to: open, else: [{stop: known}]}
            - {read: passes, is: {3: [{publish: orders, event: validated}]}}
            - {read: veto, found: [{publish: orders, event: failed}]}
      checks:
        - when: fail
          do: [{write: veto, to: cast}, {read: order, found: [{publish: orders, event: failed}]}, {stop: vetoed}]
        - {write: passes, add: 1}
        - {read: passes, is: {3: [{read: order, found: [{publish: orders, event: validated}]}]}}
  view:
    engine: kafka_streams
    guarantee: exactly_once
    trigger: orders
    do:
      - {when: created, write: status, from: [missing], to: pending, else: []}
      - {when: validated, write: status, to: decided}
      - {when: failed, write: status, to: decided}
expect:
  once: [spent]
  at_most_once: [validated, failed]
  exclusive: [[validated, failed]]
  implies:
    - {if: failed, then: {stock: released}}
    - {if: validated, then: {stock: reserved}}
    - {if: {veto: cast}, then: failed}
  ends: {status: [decided]}

scenarios:
  calm:
    result: done
    outcome: []
  inventory-crashes:
    faults: [{crash: inventory, after: work}]
    result: done
    outcome: []
  fraud-is-down-for-six-minutes:
    faults: [{crash: fraud, before: work, restart: 6m}]
    result: done
    outcome: []
  result-is-lost:
    faults: [{partition: details -> checks, for: 10s}, {crash: details, at: 8s}]
    result: done
    outcome: []
  order-always-fails:
    summary: The record is parked. The order is decided only after an operator has fixed the job and redriven it.
    faults: [{poison: fraud/choose}, {redrive: orders, at: 1h}]
    result: done
    effects: {spent: 1}
    outcome: []
