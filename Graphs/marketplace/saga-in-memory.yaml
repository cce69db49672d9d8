# Design (a): an ordinary service runs the order and keeps its list of undos in memory. Sellers are paid without a key.
name: saga-in-memory
summary: A marketplace in 28 nodes. A crash leaves an order half done, and a redelivery pays a seller twice.
channels:
  placed: {product: sqs, schema: cart.v1, dlq: true, redrive: team-orders}
  confirmed: {product: sns_sqs, schema: order.v1, dlq: true, redrive: on-call}
  payouts: {product: sqs, schema: payout.v1, dlq: true, redrive: team-money}
nodes:
  buyer: {kind: client, do: [{call: storefront, key: order_id, timeout: 5s, retry: 2}]}
  storefront: {team: web, do: [{call: accounts, timeout: 300ms}, {call: cart, timeout: 4s}]}
  accounts: {team: web, do: [{read: sessions}]}
  cart: {team: web, do: [{call: catalog}, {call: promos}, {call: tax}, {send: placed}]}
  catalog: {team: search, do: [{read: listings}]}
  promos: {team: growth, do: [{read: coupons}]}
  tax: {team: money, do: [{call: avalara, timeout: 600ms}]}
  avalara: {kind: external, latency: 90ms, do: [{read: tax_rates}]}
  order:
    team: orders
    trigger: placed
    ack: before
    do:
      - {call: risk, timeout: 2s, retry: 3}
      - {call: stock.reserve, key: order_id, retry: 3, undo: {call: stock.release, key: order_id}}
      - {call: pay.charge, key: order_id, timeout: 2s, retry: 3, undo: {call: pay.refund, key: order_id}}
      - {call: ship.book, key: order_id, timeout: 2s, retry: 3, undo: {call: ship.cancel, key: order_id}}
      - publish: confirmed
  risk: {team: trust, do: [{call: features, timeout: 300ms}, {call: sift, timeout: 800ms}]}
  features: {team: trust, do: [{read: history}]}
  sift: {kind: external, latency: 120ms, do: [{read: scores}]}
  stock: {team: orders, handlers: {reserve: [{write: reserved, key: order_id}],
    release: [{write: released, key: order_id}]}}
  pay: {team: money, latency: 200ms, handlers: {charge: [{effect: charge, key: order_id}],
    refund: [{effect: refund, key: order_id}]}}
  ship: {team: logistics, handlers: {book: [{call: rates, timeout: 800ms}, {effect: label, key: order_id}],
    cancel: [{effect: void, key: order_id}]}}
  rates: {kind: external, latency: 100ms, do: [{read: quotes}]}
  ledger: {team: money, trigger: confirmed, do: [{tx: [{write: entry, key: order_id}, {send: payouts}]}]}
  payout: {team: money, trigger: payouts, do: [{call: kyc, timeout: 500ms}, {call: bank, timeout: 3s}]}
  kyc: {team: trust, do: [{read: sellers}]}
  bank: {kind: external, idempotency: true, latency: 300ms, do: [{effect: transfer}]}
  seller-hub: {team: logistics, trigger: confirmed, do: [{write: to_pack, key: order_id}]}
  mailer: {team: growth, trigger: confirmed, do: [{call: templates, timeout: 300ms}, {call: ses, key: order_id}]}
  templates: {team: growth, do: [{read: layouts}]}
  ses: {kind: external, latency: 80ms, do: [{effect: email}]}
  loyalty: {team: growth, trigger: confirmed, do: [{write: points, key: order_id}]}
  ranking: {team: search, trigger: confirmed, do: [{write: sales_rank, key: order_id}]}
  invoices: {team: money, trigger: confirmed, do: [{write: invoice, key: order_id}]}
  tracking: {team: logistics, trigger: confirmed, do: [{write: status, key: order_id}]}
workflow: {start: buyer}
expect:
  once: [charge, label, transfer]
  all_or_none: [[reserved, charge, label]]
  tolerate: [{anomaly: DUP, of: email, because: "SES takes no key, and a second receipt is harmless"}]

scenarios:
  calm: {result: done, outcome: []}
  order-crashes-after-charging:
    summary: The undos were in memory. The buyer has paid, and nothing is shipped or refunded.
    faults: [{crash: order, after: pay.charge}]
    result: partial
    effects: {charge: 1, label: 0, refund: 0, released: 0}
    outcome: [LOST, SAGA]
  no-label-can-be-bought:
    summary: The steps are undone, but the message is gone and the order has no record.
    faults: [{poison: ship/label}]
    result: undone
    effects: {charge: 1, label: 0, refund: 1, released: 1}
    outcome: [LOST]
  bank-reply-is-lost:
    summary: The payout is delivered again, and the seller is paid twice.
    faults: [{drop: bank -> payout}]
    result: done
    effects: {transfer: 2}
    outcome: [DUP]

allow:
  - {rule: HW102, on: order, because: "a mistake that this file shows; durable-saga journals the order first"}
  - {rule: HW402, because: "a mistake that this file shows; in durable-saga the workflow knows the status"}
  - {rule: HW405, because: "a mistake that this file shows; durable-saga journals its undos"}
  - {rule: HW301, because: "the buyer must see the tax before paying"}
  - {rule: HW401, because: "the cart and the order are where the teams meet"}
