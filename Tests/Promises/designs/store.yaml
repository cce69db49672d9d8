# So many races that `--depth faults` leaves rounds.
name: store
rows:
  order: {by: order_id, states: [submitted, validating, confirmed, paid, cancelled]}
  stock: {by: product_id, range: [0, 1], initial: 1}
channels:
  bus: {kind: topic, dlq: true, redrive: orders}
nodes:
  web:
    kind: client
    handlers:
      buy: [{call: ordering.create, key: order_id, timeout: 10s, retry: 3}]
      cancel: [{call: ordering.cancel, timeout: 10s}]
  ordering:
    concurrency: 10
    handlers:
      create: [{write: order, from: [missing], to: submitted, else: []}]
      cancel: [{write: order, from: [submitted, validating, confirmed], to: cancelled, else: []}]
      bus:
        - when: grace_over
          tx: [{write: order, from: [submitted], to: validating, else: [{stop: late}]}, {publish: bus, event: validating}]
        - when: in_stock
          tx: [{write: order, from: [validating], to: confirmed, else: [{stop: late}]}, {publish: bus, event: confirmed}]
        - {when: no_stock, write: order, from: [validating], to: cancelled, else: []}
        - {when: charged, write: order, from: [confirmed], to: paid, else: []}
  grace:
    trigger: every 30s
    do: [{scan: order, in: [submitted], older: 1m, do: [{publish: bus, event: grace_over}]}]
  catalog:
    trigger: bus
    do:
      - when: validating
        tx:
          - {write: stock, add: -1, from: [1], else: [{publish: bus, event: no_stock}, {stop: none left}]}
          - {publish: bus, event: in_stock}
  payment:
    trigger: bus
    do:
      - {when: confirmed, effect: charge, key: order_id}
      - {when: confirmed, publish: bus, event: charged}
max_outage: 5m
expect:
  at_most_once: [charge]
  implies: [{if: {order: cancelled}, not: charge}]
