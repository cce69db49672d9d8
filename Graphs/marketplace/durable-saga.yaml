# Design (b): the same nodes. A workflow engine runs the order, each undo is remembered, and the payout has a key.
# Retries and deliveries outlast an outage of five minutes.
name: durable-saga
summary: A marketplace in 28 nodes. A durable saga resumes after a crash, and undoes an order that cannot be shipped.
channels:
  placed: {product: sqs, schema: cart.v1, dlq: true, redrive: team-orders}
  confirmed: {product: sns_sqs, schema: order.v1, max_deliveries: 15, dlq: true, redrive: on-call}
  payouts: {product: sqs, schema: payout.v1, max_deliveries: 15, dlq: true, redrive: team-money}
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
    work: durable
    journal: {protocol: ideal}          # a hosted engine
    backoff: [1s, 10s, 1m, 5m]          # a call gives up after about six minutes
    do:
      - {call: risk, timeout: 2s, retry: 4}
      - {call: stock.reserve, key: order_id, retry: 4, undo: {call: stock.release, key: order_id}}
      - {call: pay.charge, key: order_id, timeout: 2s, retry: 4, undo: {call: pay.refund, key: order_id}}
      - {call: ship.book, key: order_id, timeout: 2s, retry: 4, undo: {call: ship.cancel, key: order_id}}
      - publish: confirmed
  risk: {team: trust, do: [{call: features, timeout: 300ms}, {call: sift, timeout: 800ms}]}
  features: {team: trust, do: [{read: history}]}
  sift: {kind: external, latency: 120ms, do: [{read: scores}]}
  stock: {team: orders, handlers: {reserve: [{write: reserved, key: order_id}],
    release: [{write: released, key: order_id, cancels: reserved}]}}
  pay: {team: money, latency: 200ms, handlers: {charge: [{effect: charge, key: order_id}],
    refund: [{effect: refund, key: order_id, cancels: charge}]}}
  ship: {team: logistics, handlers: {book: [{call: rates, timeout: 800ms}, {effect: label, key: order_id}],
    cancel: [{effect: void, key: order_id, cancels: label}]}}
  rates: {kind: external, latency: 100ms, do: [{read: quotes}]}
  ledger: {team: money, trigger: confirmed, do: [{tx: [{write: entry, key: order_id}, {send: payouts}], dedup: true}]}
  payout: {team: money, trigger: payouts, do: [{call: kyc, timeout: 500ms}, {call: bank, key: order_id, timeout: 3s}]}
  kyc: {team: trust, do: [{read: sellers}]}
  bank: {kind: external, idempotency: true, latency: 300ms, do: [{effect: transfer, key: order_id}]}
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
  rides_out: 5m
  tolerate: [{anomaly: DUP, of: email, because: "SES takes no key, and a second receipt is harmless"}]

scenarios:
  calm: {result: done, outcome: []}
  order-crashes-after-charging:
    summary: The workflow resumes from its journal, and books the label.
    faults: [{crash: order, after: pay.charge}]
    result: done
    effects: {charge: 1, label: 1, refund: 0, released: 0}
    outcome: []
  no-label-can-be-bought:
    summary: Five attempts fail in about six minutes. Then the charge is refunded and the stock is released.
    faults: [{poison: ship/label}]
    result: undone
    effects: {charge: 1, label: 0, refund: 1, released: 1}
    outcome: []
  bank-reply-is-lost:
    summary: The payout is delivered again, and the bank recognises its key.
    faults: [{drop: bank -> payout}]
    result: done
    effects: {transfer: 1}
    outcome: []

allow:
  - {rule: HW301, because: "the buyer must see the tax before paying"}
  - {rule: HW401, because: "the cart and the order are where the teams meet"}
