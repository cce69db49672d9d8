# The same shop, repaired: each change of an order is a conditional write, and commits with its event.
# The catalog reserves the item before the payment, and frees it if the order is cancelled.
name: repaired
summary: A choreographed shop with outboxes, conditional writes and reserved stock.
max_outage: 5m
rows:
  order: {by: order_id, states: [submitted, validating, confirmed, paid, cancelled]}
  stock: {by: product_id, range: [0, 1], initial: 1}
  item: {by: order_id, states: [taken, free]}
workflow:
  core: [ordering, catalog, payment, basket, hooks, subscriber]
  unique: [order_id, product_id]        # keeps the search short; a scenario has two orders for one product
channels:
  started: &queue {product: rabbitmq, counts: all, dlq: true, redrive: operations}
  grace_over: *queue
  submitted: *queue
  in_stock: *queue
  no_stock: *queue
  confirmed: *queue
  charged: *queue
  declined: *queue
  cancelled: *queue
  paid: *queue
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
        - tx:
            - {write: order, from: [missing], to: submitted, else: [{stop: repeat}]}
            - {send: started}
            - {send: grace_over, delay: 1m}
      cancel:
        - tx:
            - {write: order, from: [submitted, validating], to: cancelled, else: [{stop: too late}]}
            - {send: cancelled}
      grace_over:
        - tx: [{write: order, from: [submitted], to: validating, else: [{stop: moved on}]}, {send: submitted}]
      in_stock:
        - tx: [{write: order, from: [validating], to: confirmed, else: [{stop: moved on}]}, {send: confirmed}]
      no_stock:
        - {write: order, from: [validating], to: cancelled, else: []}
      charged:
        - tx: [{write: order, from: [confirmed], to: paid, else: [{stop: moved on}]}, {send: paid}]
      declined:
        - tx: [{write: order, from: [confirmed], to: cancelled, else: [{stop: moved on}]}, {send: cancelled}]
  catalog:
    handlers:
      submitted:
        - tx:
            - {write: item, from: [missing], to: taken, else: [{stop: known}]}
            - {write: stock, add: -1, from: [1], else: [{write: item, to: free}, {send: no_stock}, {stop: sold out}]}
            - {send: in_stock}
      cancelled:
        - tx:
            # A cancellation can overtake its order, so it leaves a row that refuses the reservation.
            - {write: item, from: [missing], to: free, else: []}
            - {write: item, from: [taken], to: free, else: [{stop: not reserved}]}
            - {write: stock, add: 1}
  payment:
    trigger: confirmed
    do:
      - recorded: true
        weights: {accept: 19, decline: 1}
        choose:
          accept: [{effect: charge, key: order_id}, {send: charged, await: true}]
          decline: [{send: declined, await: true}]
  basket: {trigger: started, do: [{write: emptied, key: order_id}]}
  hooks: {trigger: paid, do: [{call: subscriber, timeout: 10s, retry: 3, backoff: 2s}]}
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
  tolerate:
    - {anomaly: DUP, of: notice, because: "webhooks are delivered at least once, and carry the order's id"}

scenarios:
  calm: {result: done, outcome: []}
  crash-before-the-event:
    faults: [{crash: ordering, before: in_stock/confirmed}]
    choose: [keep, accept]
    result: done
    effects: {charge: 1}
    outcome: []
  event-is-lost:
    faults: [{drop: payment -> charged}]
    choose: [keep, accept]
    result: done
    outcome: []
  payment-crashes:
    faults: [{crash: payment, after: charge}]
    choose: [keep, accept]
    result: done
    effects: {charge: 1}
    outcome: []
  two-buyers-one-item:
    load: {count: 2, every: 1ms, same: [product_id]}
    choose: [keep, accept]
    result: done
    effects: {charge: 1}
    outcome: []
  cancel-meets-payment:
    summary: A buyer cancels while the payment is pending. The conditional write refuses, and the order ends paid.
    load: {count: 20, every: 1ms}
    faults: [{pause: payment, before: charge, for: 15s}]
    result: done
    outcome: []
