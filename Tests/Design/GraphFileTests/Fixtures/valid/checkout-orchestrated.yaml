name: checkout-orchestrated
nodes:
  web:
    kind: client
    do: [{call: order.place, key: order_id, retry: 3}]
  order:
    team: orders
    work: durable                     # journals each step; answers "accepted", then goes on
    handlers:
      place:
        - {write: order_pending, key: order_id}
        - reply: accepted
        - {call: inventory.reserve, key: order_id, timeout: 2s, retry: 5, undo: {call: inventory.release, key: order_id}}
        - {call: payment.charge, key: order_id, timeout: 5s, retry: 10, undo: {call: payment.refund, key: order_id}}
        - {call: shipping.book, key: order_id}          # pivot: after this only forward
        - {publish: order_events, event: OrderPlaced, key: order_id}
  inventory:
    team: stock
    work: idempotent
    handlers:
      reserve: [{write: reserved, key: order_id}]
      release: [{write: released, key: order_id}]
  payment:
    team: payments
    work: idempotent
    handlers:
      charge: [{call: psp, key: order_id, timeout: 4s}, {write: charged, key: order_id}]
      refund: [{call: psp, key: order_id, timeout: 4s}, {write: refunded, key: order_id}]
  psp: {kind: external, idempotency: true, latency: 800ms}
  shipping: {work: idempotent, handlers: {book: [{effect: shipment, key: order_id}]}}
  mailer: {trigger: order_events, work: idempotent, do: [{effect: email, key: order_id}]}
  crm: {trigger: order_events, do: [{write: crm_row, key: order_id}]}
channels:
  order_events: {kind: topic, key: order_id, schema: order.v1, log: {protocol: kafka, replicas: 3, min_isr: 2}}
workflow: {start: web, core: [order, inventory, payment, psp, shipping], must_complete: true}
expect:
  once: [charged, shipment]
  all_or_none: [[reserved, charged, shipment]]
  compensated_by: {reserved: released, charged: refunded}
