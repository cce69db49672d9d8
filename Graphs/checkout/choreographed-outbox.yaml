# Design (c): no coordinator. Each service commits its state with its event (the outbox) and deduplicates the events
# that it receives (the inbox). While a service is down, its events wait in the topic, and no caller waits.
name: choreographed-outbox
summary: Checkout by events. It catches up after an outage, but no component knows the status of an order.
horizon: 1h                             # an order that is unfinished by then counts as stuck
channels:                               # `dedup`: the brokers deduplicate a repeated publish by its outbox row number
  orders: {kind: topic, key: order_id, schema: order.v1, dedup: forever}
  reservations: {kind: topic, key: order_id, schema: reservation.v1, dedup: forever}
  payments: {kind: topic, key: order_id, schema: payment.v1, dedup: forever}
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 3}]}
  shop:
    team: orders
    work: transactional
    do: [{tx: [{write: order, key: order_id}, {publish: orders, event: OrderPlaced}]}]
  stock:
    team: stock
    work: transactional
    trigger: orders
    do: [{tx: [{write: reserved, key: order_id}, {publish: reservations, event: StockReserved}]}]
  pay:
    team: payments
    work: transactional
    trigger: reservations
    do:
      - {effect: charged, key: order_id}            # the bank is outside the commit, so it needs a key
      - {tx: [{write: payment, key: order_id}, {publish: payments, event: PaymentTaken}]}
  ship: {team: shipping, trigger: payments, do: [{effect: shipment, key: order_id}]}
workflow: {start: web, core: [shop, stock, pay, ship], must_complete: true}
expect: {once: [charged, shipment], all_or_none: [[reserved, charged, shipment]], rides_out: 1h}

scenarios:
  calm: {result: done, outcome: []}
  payment-dies-after-charging:
    summary: The event is delivered again, the key stops the second charge, and the commit follows.
    faults: [{crash: pay, after: charged}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: []
  shipping-is-down-for-ten-minutes:
    summary: The event stays in its topic until shipping takes it. No caller gives up, and the parcel is only late.
    faults: [{down: ship, at: 0s, for: 10m}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: []
  an-event-arrives-twice:
    summary: Pay gets both copies. It recognises the second, and skips the charge and the commit.
    faults: [{duplicate: reservations}]
    result: done
    effects: {charged: 1, payment: 1, shipment: 1}
    outcome: []
  shop-dies-after-the-commit:
    summary: The order exists but web got no reply. It is shipped to a customer whose request timed out.
    faults: [{crash: shop, after: work, restart: 10m}]
    result: done
    effects: {charged: 1, shipment: 1}
    outcome: [ORPHAN]
  one-order-breaks-payment:
    summary: The card is charged, but recording that always fails. The event keeps coming back, and nothing ships.
    faults: [{poison: pay/payment}]
    result: waiting
    effects: {charged: 1, payment: 0, shipment: 0}
    outcome: [PARTIAL, SAGA, STUCK]

allow:
  - {rule: HW103, because: "parking lets a paid order fall out of the flow in silence; here the lag raises an alarm"}
  - {rule: HW402, because: "left out to show it; choreographed-saga has a tracker with a timeout"}
  - {rule: HW403, because: "no service subscribes to a failure event; a refusal would need one"}
