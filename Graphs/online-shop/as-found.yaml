# Six services move an order from submitted to paid by events on RabbitMQ, with no coordinator.
# Modelled on dotnet/eShop at 5624ad5. The reading is model-labelled; see README.md.
name: as-found
summary: A choreographed shop that loses events, charges twice and sells the last item twice.
max_outage: 5m
rows:
  order: {by: order_id, states: [submitted, validating, confirmed, paid, cancelled]}
  stock: {by: product_id, range: [0, 1], initial: 1}
  item: {by: order_id, states: [taken]}
workflow:
  core: [ordering, grace, catalog, payment, basket, hooks, subscriber]
  unique: [order_id, product_id]        # keeps the search short; a scenario has two orders for one product
channels:
  # One queue for each subscription. A consumer acknowledges a message after an error too.
  started: &queue {product: rabbitmq_classic, max_deliveries: 1, counts: failures}
  grace_over: *queue
  submitted: *queue
  in_stock: *queue
  no_stock: *queue
  confirmed: *queue
  charged: *queue
  declined: *queue
  paid: topic
  sales: &bound {product: rabbitmq_classic, max_deliveries: 1, counts: failures, from: paid}
  notices: *bound
nodes:
  web:
    kind: client
    do:
      - {call: ordering.create, key: order_id, timeout: 10s, retry: 3, backoff: 2s}
      - weights: {keep: 9, regret: 1}
        choose:
          keep: []
          # After the grace period, so that the cancellation can race with every later step.
          regret: [{wait: 70s}, {call: ordering.cancel, timeout: 10s, retry: 3, backoff: 1m, max_backoff: 4m}]
  ordering:
    concurrency: 10
    trigger: {grace_over: &one {concurrency: 1}, in_stock: *one, no_stock: *one, charged: *one, declined: *one}
    handlers:
      create:
        - {write: order, from: [missing], to: submitted, else: [{stop: repeat}]}
        - {send: started, await: false}
      cancel:
        - {read: order, missing: [{stop: unknown}], is: {paid: [{stop: too late}]}}
        - {write: order, to: cancelled}
      grace_over:
        - {read: order, is: {submitted: [{write: order, to: validating}, {send: submitted, await: false}]}}
      in_stock:
        - {read: order, is: {validating: [{write: order, to: confirmed}, {send: confirmed, await: false}]}}
      no_stock:
        - {read: order, is: {validating: [{write: order, to: cancelled}]}}
      charged:
        - {read: order, is: {confirmed: [{write: order, to: paid}, {publish: paid, await: false}]}}
      declined:
        - {read: order, is: {paid: []}, found: [{write: order, to: cancelled}]}
  grace:
    trigger: cron 30s
    do: [{scan: order, in: [submitted], older: 1m, do: [{send: grace_over, await: false}]}]
  catalog:
    handlers:
      submitted:
        - {read: stock, is: {0: [{send: no_stock, await: false}], 1: [{send: in_stock, await: false}]}}
      sales:
        - {tx: [{write: stock, add: -1, from: [1]}, {write: item, to: taken}], dedup: false}
  payment:
    trigger: confirmed
    do:
      - recorded: true
        weights: {accept: 19, decline: 1}
        choose:
          accept: [{effect: charge}, {send: charged, await: false}]
          decline: [{send: declined, await: false}]
  basket: {trigger: started, do: [{write: emptied, key: order_id}]}
  hooks: {trigger: notices, do: [{call: subscriber, timeout: 10s, retry: 3, backoff: 2s}]}
  subscriber: {kind: external, do: [{effect: notice}]}
expect:
  once: [emptied]
  at_most_once: [charge, notice]
  ends: {order: [paid, cancelled]}
  implies:
    - {if: {order: paid}, then: charge}
    - {if: charge, then: {order: paid}}
    - {if: {order: paid}, then: {item: taken}}
    - {if: {order: paid}, then: notice}
    - {if: {item: taken}, then: {order: paid}}

scenarios:
  calm: {result: done, outcome: []}
  crash-before-the-event:
    summary: The order is confirmed, and nothing ever asks for its payment.
    faults: [{crash: ordering, before: in_stock/confirmed}]
    choose: [keep]
    result: partial
    effects: {charge: 0}
    outcome: [LOST, STUCK]
  event-is-lost:
    summary: The buyer is charged, and the order never becomes paid.
    faults: [{drop: payment -> charged}]
    choose: [keep, accept]
    result: partial
    outcome: [LOST, PARTIAL, STATE, STUCK]
  payment-crashes:
    summary: The event is delivered again, and the buyer is charged twice.
    faults: [{crash: payment, after: charge}]
    choose: [keep, accept]
    result: done
    effects: {charge: 2}
    outcome: [DUP]
  two-buyers-one-item:
    summary: Both orders find the item in stock, and both are charged.
    load: {count: 2, every: 1ms, same: [product_id]}
    choose: [keep, accept]
    result: {done: 1, partial: 1}
    effects: {charge: 2}
    outcome: [LOST, STATE]
  cancel-meets-payment:
    summary: A buyer cancels. The order is paid between the read and the write, and ends cancelled and charged.
    load: {count: 20, every: 1ms}
    faults: [{hold: ordering, before: cancel/order-2, until: charged/order-2, times: 20}]
    choose: [regret, keep, accept]
    result: {done: 19, partial: 1}
    outcome: [STALE, STATE]

allow:
  - {rule: HW105, because: "a defect that this file shows; repaired has quorum queues"}
  - {rule: HW107, because: "a defect that this file shows; repaired has a durable timer"}
  - {rule: HW110, because: "a defect that this file shows; repaired has dead-letter queues"}
  - {rule: HW201, because: "a defect that this file shows; repaired has outboxes"}
  - {rule: HW202, because: "a defect that this file shows; repaired gives `charge` a key"}
  - {rule: HW204, because: "a defect that this file shows; repaired accepts a repeated webhook"}
  - {rule: HW212, because: "a defect that this file shows; repaired has conditional writes"}
