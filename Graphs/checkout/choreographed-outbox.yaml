# Design (c): nobody is in charge. Each service commits its state with its event (the outbox) and recognises an event
# it has seen (the inbox). A service that is down is waited for by the log, not by a caller.
name: choreographed-outbox
summary: Checkout by events. All that heals goes on by itself, and nobody can say where an order is.
horizon: 1h                             # an order still stuck by then is judged as it stands
channels:                               # `dedup`: brokers that know a repeated publish by its outbox row's number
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
      - {effect: charged, key: order_id}            # no commit covers the bank, so the key must
      - {tx: [{write: payment, key: order_id}, {publish: payments, event: PaymentTaken}]}
  ship: {team: shipping, trigger: payments, do: [{effect: shipment, key: order_id}]}
workflow: {start: web, core: [shop, stock, pay, ship], must_complete: true}
expect: {once: [charged, shipment], all_or_none: [[reserved, charged, shipment]]}

scenarios:
  calm: {outcome: []}
  payment-dies-after-charging:
    summary: The event is delivered again, the key stops the second charge, and the commit follows.
    faults: [{crash: pay, after: charged}]
    outcome: []
  shipping-is-down-for-ten-minutes:
    summary: The payment waits in its topic. No retry storm, no caller that gives up, only lag.
    faults: [{down: ship, at: 0s, for: 10m}]
    outcome: []
  an-event-arrives-twice:
    summary: Both copies have the same id, so the inbox makes the second harmless.
    faults: [{duplicate: reservations}]
    outcome: []
  shop-dies-after-the-commit:
    summary: The order exists and web was never told. It will be shipped to somebody who saw an error.
    faults: [{crash: shop, after: work, restart: 10m}]
    outcome: [ORPHAN]
  one-order-breaks-payment:
    summary: Charged, and the record of it fails every time. It never ships, and the partition behind it waits.
    faults: [{poison: pay/payment}]
    outcome: [PARTIAL, SAGA, STUCK]

allow:
  - {rule: HW103, because: "parking lets a paid order fall out of the flow in silence; here the lag raises an alarm"}
  - {rule: HW402, because: "the price of this design: a tracker with a time-out is the piece to add next"}
  - {rule: HW403, because: "no service subscribes to a failure event; a refusal would need one"}
