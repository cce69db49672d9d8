name: checkout-choreographed
channels:
  orders:    {kind: topic, key: order_id, schema: order.v1}
  stock:     {kind: topic, key: order_id, schema: stock.v1}
  payments:  {kind: topic, key: order_id, schema: payment.v1}
  shipments: {kind: topic, key: order_id, schema: shipment.v1}
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: transactional
    do: [{tx: [{write: order_pending, key: order_id}, {publish: orders, event: OrderPlaced}]}]
  inventory:
    work: transactional               # inbox + outbox
    handlers:
      orders:
        - choose:
            in_stock: [{tx: [{write: reserved, key: order_id}, {publish: stock, event: StockReserved}]}]
            sold_out: [{tx: [{publish: stock, event: StockRejected}]}]
      payments:                       # compensation by event
        - {when: PaymentFailed, tx: [{write: released, key: order_id}, {publish: stock, event: StockReleased}]}
  payment:
    work: transactional
    handlers:
      stock:
        - when: StockReserved
          choose:
            paid:     [{call: psp, key: order_id, retry: 5}, {tx: [{write: charged, key: order_id}, {publish: payments, event: PaymentTaken}]}]
            declined: [{tx: [{publish: payments, event: PaymentFailed}]}]
  psp: {kind: external, idempotency: true}
  shipping:
    work: transactional
    handlers:
      payments: [{when: PaymentTaken, effect: shipment, key: order_id}, {when: PaymentTaken, tx: [{publish: shipments}]}]
  tracker:                            # completion tracking: the piece people forget
    work: durable
    handlers:
      orders:    [{write: status, key: order_id}, {wait: done, timeout: 15m, else: [{publish: alerts}]}]
      shipments: [{signal: done, key: order_id}]
      payments:  [{when: PaymentFailed, signal: done, key: order_id}]
workflow: {start: web, core: [order, inventory, payment, psp, shipping], must_complete: true}
expect: {once: [charged, shipment], all_or_none: [[reserved, charged, shipment]], compensated_by: {reserved: released}}
