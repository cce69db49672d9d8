# Design (d): one node holds the plan and journals each step. After a crash it resumes after the last journaled step;
# a step whose reply was lost is retried with the same key, so it happens once.
name: durable-orchestrator
summary: Checkout as a durable workflow. It waits out a ten-minute outage, and undoes an order that it cannot ship.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1}
nodes:
  web: {kind: client, do: [{call: order, key: order_id, timeout: 2s, retry: 3}]}
  order:
    team: orders
    work: durable
    max_backoff: 5m                     # waits double from 100 ms up to this, so 13 retries take about 12 minutes
    do:
      - {write: order_pending, key: order_id}
      - reply: accepted                 # the order is stored, so from here on the customer need not retry
      # An undo is registered before its step runs: an unknown outcome counts as happened. It can overtake its step,
      # so each service remembers it (`cancels`).
      - {call: stock.reserve, key: order_id, timeout: 2s, retry: 13, undo: {call: stock.release, key: order_id}}
      - {call: pay.charge, key: order_id, timeout: 2s, retry: 13, undo: {call: pay.refund, key: order_id}}
      - {call: ship.book, key: order_id, timeout: 2s, retry: 13, undo: {call: ship.cancel, key: order_id}}
      - {publish: orders, event: OrderPlaced}
  stock: {team: stock, work: idempotent, handlers: {
    reserve: [{write: reserved, key: order_id}], release: [{write: released, key: order_id, cancels: reserved}]}}
  pay: {team: payments, work: idempotent, handlers: {
    charge: [{effect: charged, key: order_id}], refund: [{effect: refunded, key: order_id, cancels: charged}]}}
  ship: {team: shipping, work: idempotent, handlers: {
    book: [{effect: shipment, key: order_id}], cancel: [{effect: cancelled, key: order_id, cancels: shipment}]}}
  mailer: {trigger: orders, do: [{effect: email}]}        # indirect: the order does not wait for it
workflow: {start: web, core: [order, stock, pay, ship], must_complete: true}
expect:
  once: [reserved, charged, shipment]
  all_or_none: [[reserved, charged, shipment]]
  rides_out: 10m
  tolerate: [{anomaly: DUP, of: email, because: "a second email is a nuisance, a missing one is a call to support"}]

scenarios:
  calm: {result: done, outcome: []}
  payment-dies-after-charging:
    summary: The reply is lost and the workflow retries with the same key. One charge.
    faults: [{crash: pay, after: work}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: []
  shipping-is-down-for-ten-minutes:
    summary: The workflow keeps retrying, and its first attempt after the outage ships the order. Nothing is undone.
    faults: [{down: ship, at: 0s, for: 10m}]
    result: done
    effects: {charged: 1, shipment: 1, refunded: 0}
    outcome: []
  the-plan-dies-at-its-worst-moment:
    summary: Charged but not yet journaled. The replay repeats the call with the same key, so there is one charge.
    faults: [{crash: order, during: pay.charge}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: []
  shipping-never-works:
    summary: 13 retries take about 12 minutes. Then shipment, charge and reservation are undone, in that order.
    faults: [{poison: ship/shipment}]
    result: undone
    effects: {charged: 1, shipment: 0, cancelled: 1, refunded: 1, released: 1}
    outcome: []
  mailer-dies-after-sending:
    summary: The mailer is outside the workflow, behind an ordinary topic. The email has no key, and is sent twice.
    faults: [{crash: mailer, after: work}]
    result: done
    effects: {charged: 1, email: 2}
    outcome: [DUP]

allow:
  - {rule: HW202, on: mailer, because: "see tolerate; a key at the mail provider would end it"}
  - {rule: HW103, on: orders, because: "a mail that cannot be sent holds up other mails, and no order"}
