# Three checks and a count. `tally` is a stream job, written as a service because a job cannot have a row.
name: validation
rows:
  passes: {by: order_id, range: [0, 6]}
channels:
  orders: {product: kafka, key: order_id}
  checks: {product: kafka, key: order_id}
nodes:
  web: {kind: client, do: [{call: api, timeout: 10s}]}
  api: {concurrency: 10, do: [{publish: orders, event: created}]}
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
    trigger: checks
    do:
      - {when: pass, write: passes, add: 1}
      - {when: pass, read: passes, is: {0: [], 1: [], 2: []}, found: [{publish: orders, event: validated}]}
      - {when: fail, publish: orders, event: failed}
expect:
  once: [reserved, spent]
  exclusive: [[validated, failed]]
  implies: [{if: failed, not: reserved}]
