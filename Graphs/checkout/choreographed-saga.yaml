# Design (c) with what it lacks. A service that cannot do its step publishes a failure, and a tracker follows each
# order to its end. The tracker calls nobody: it announces the outcome, and each service takes back its own step.
name: choreographed-saga
summary: Checkout by events, failures included. A tracker cancels an order that fails or takes too long.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1, dlq: true, redrive: team-stock}
  reservations: {kind: topic, key: order_id, schema: reservation.v1, dlq: true, redrive: team-payments}
  payments: {kind: topic, key: order_id, schema: payment.v1, dlq: true, redrive: team-shipping}
  shipments: {kind: topic, key: order_id, schema: shipment.v1}
  failures: {kind: topic, key: order_id, schema: failure.v1}
  confirmations: {kind: topic, key: order_id, schema: confirmation.v1}
  cancellations: {kind: topic, key: order_id, schema: cancellation.v1, dlq: true, redrive: team-orders}
nodes:
  web: {kind: client, do: [{call: order, key: order_id, timeout: 2s, retry: 3}]}
  order:
    team: orders
    do: [{tx: [{write: order_pending, key: order_id}, {publish: orders}]}]
  stock:
    team: stock
    handlers:
      orders:
        - do: [{tx: [{write: reserved, key: order_id}, {publish: reservations}]}]
          retry: 3
          on_error: [{publish: failures}]
      # A cancellation can overtake the event that starts the step, so each service remembers it (`cancels`).
      cancellations: [{write: released, key: order_id, cancels: reserved}]
  pay:
    team: payments
    handlers:
      reservations:
        - {do: [{effect: charged, key: order_id}, {publish: payments}], retry: 3, on_error: [{publish: failures}]}
      cancellations: [{effect: refunded, key: order_id, cancels: charged}]
  ship:
    team: shipping
    handlers:
      payments:
        - {do: [{effect: shipment, key: order_id}, {publish: shipments}], retry: 3, on_error: [{publish: failures}]}
      cancellations: [{effect: cancelled, key: order_id, cancels: shipment}]
  tracker:
    team: orders
    work: durable
    handlers:
      orders:
        - wait: {shipments: [{publish: confirmations}], failures: [{publish: cancellations}]}
          timeout: 15m                  # a service that is down publishes no failure
          else:
            - {publish: cancellations}
            # The service still answers when it is back. The order stays cancelled, whatever it says.
            - {wait: {shipments: [], failures: []}, timeout: 1d, else: []}
      shipments: []                     # these two subscriptions only end the waits
      failures: []
  mailer: {trigger: confirmations, do: [{effect: email}]}
workflow: {start: web, core: [order, stock, pay, ship], must_complete: true}
expect:
  once: [reserved, charged, shipment]
  all_or_none: [[reserved, charged, shipment]]
  rides_out: 10m
  tolerate: [{anomaly: DUP, of: email, because: "a second email is a nuisance, a missing one is a call to support"}]

scenarios:
  calm: {result: done, outcome: []}
  payment-dies-after-charging:
    summary: The event is delivered again, and the key stops the second charge.
    faults: [{crash: pay, after: charged}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: []
  shipping-is-down-for-ten-minutes:
    summary: The event waits in its topic, and the order ships before the tracker's deadline.
    faults: [{down: ship, at: 0s, for: 10m}]
    result: done
    effects: {charged: 1, shipment: 1, refunded: 0}
    outcome: []
  stock-never-works:
    summary: Stock publishes a failure, so the order is cancelled at once, and leaves no dead letter.
    faults: [{poison: stock/reserved}]
    result: failed
    effects: {reserved: 0, charged: 0, released: 1, email: 0}
    outcome: []
  payment-never-works:
    summary: Pay publishes a failure, and the stock is released.
    faults: [{poison: pay/charged}]
    result: undone
    effects: {reserved: 1, charged: 0, released: 1, email: 0}
    outcome: []
  shipping-never-works:
    summary: Ship publishes a failure, and the tracker a cancellation. Each service takes back its own step.
    faults: [{poison: ship/shipment}]
    result: undone
    effects: {charged: 1, shipment: 0, cancelled: 1, refunded: 1, released: 1, email: 0}
    outcome: []
  refund-before-the-deadline:
    summary: The failure event ends the wait, so the refund is done before the tracker dies a minute later.
    faults: [{poison: ship/shipment}, {crash: tracker, at: 1m, restart: never}]
    result: undone
    effects: {refunded: 1, released: 1}
    outcome: []
  shipping-is-down-for-an-hour:
    summary: No failure is published, so the tracker cancels the order at its deadline.
    faults: [{down: ship, at: 0s, for: 1h}]
    result: undone
    effects: {charged: 1, refunded: 1, released: 1, email: 0}
    outcome: []

allow:
  - {rule: HW202, on: mailer, because: "see tolerate; a key at the mail provider would end it"}
  - {rule: HW103, on: confirmations, because: "a mail that cannot be sent holds up other mails, and no order"}
