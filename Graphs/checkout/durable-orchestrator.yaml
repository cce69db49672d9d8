# Design (d): one node holds the plan and journals each step. After a crash it goes on behind the last recorded step;
# a step whose answer was lost is called again with the same key, so it happens once.
name: durable-orchestrator
summary: Checkout as a durable plan. It ends in every run, all done or all taken back, and one query says where it is.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1}
nodes:
  web: {kind: client, do: [{call: order, key: order_id, timeout: 2s, retry: 3}]}
  order:
    team: orders
    work: durable
    do:
      - {write: order_pending, key: order_id}
      - reply: accepted                 # stored, so from here on it is not the customer who has to ask again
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
  tolerate: [{anomaly: DUP, of: email, because: "a second email is a nuisance, a missing one is a call to support"}]

scenarios:
  calm: {outcome: []}
  payment-dies-after-charging:
    summary: The answer is lost and the plan asks again with the same key. One charge.
    faults: [{crash: pay, after: work}]
    outcome: []
  shipping-is-down-for-ten-minutes:
    summary: The plan waits, and goes on when shipping is back. How long it would wait is a decision (retry).
    faults: [{down: ship, at: 0s, for: 10m}]
    outcome: []
  the-plan-dies-at-its-worst-moment:
    summary: Charged, and not yet recorded. The replay charges again with the same key, and nothing happens.
    faults: [{crash: order, during: pay.charge}]
    outcome: []
  shipping-never-works:
    summary: 13 waits, doubled from 100 ms, last 13 minutes. Then all is taken back, in reverse order, by key.
    faults: [{poison: ship/shipment}]
    outcome: []
  mailer-dies-after-sending:
    summary: The edge outside the plan is an ordinary topic, and the email has no key.
    faults: [{crash: mailer, after: work}]
    outcome: [DUP]

allow:
  - {rule: HW202, on: mailer, because: "see tolerate; a key at the mail provider would end it"}
  - {rule: HW103, on: orders, because: "a mail that cannot be sent holds up other mails, and no order"}
