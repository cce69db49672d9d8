# Design (b): the same nodes. Every effect has the order's key, and the sale is committed together with its event.
# One gap is left: if the app gives up between the charge and the sale, the fan has paid and has no ticket.
name: keys-and-outbox
summary: Ticket sales in 16 nodes, with idempotency keys and an outbox. No double charge, and no lost event.
channels:
  sales: {product: sns_sqs, schema: sale.v1, dlq: true, redrive: on-call}
  tickets: {product: sqs, schema: ticket.v1, max_deliveries: 12, dlq: true, redrive: team-fulfilment}
  mails: {product: sqs, schema: mail.v1, dlq: true, redrive: team-growth}
nodes:
  fan-app: {kind: client, do: [{call: gateway, key: order_id, timeout: 5s, retry: 2}]}
  gateway:
    team: edge
    instances: 2
    do: [{call: auth, timeout: 200ms}, {call: bot-check, timeout: 300ms}, {call: checkout, timeout: 4s}]
  auth: {team: edge, do: [{read: sessions}]}
  bot-check: {team: edge, latency: 30ms, do: [{read: devices}]}
  checkout:
    team: orders
    do:
      - {call: pricing, timeout: 300ms}
      - {call: seats, timeout: 500ms}
      - {call: payments, timeout: 2s}
      - tx: [{write: sale, key: order_id}, {publish: sales}]
  pricing: {team: orders, do: [{read: prices}]}
  seats: {team: orders, do: [{write: seat_hold, key: order_id}]}
  payments: {team: money, do: [{call: stripe, key: order_id, timeout: 800ms, retry: 1}]}
  stripe: {kind: external, idempotency: true, latency: 200ms, do: [{effect: charge, key: order_id}]}
  issuer: {team: fulfilment, trigger: sales, do: [{tx: [{write: ticket, key: order_id}, {send: tickets}]}]}
  wallet: {team: fulfilment, trigger: tickets, do: [{call: passkit, key: order_id, timeout: 2s}, {send: mails}]}
  passkit: {kind: external, idempotency: true, latency: 150ms, do: [{effect: pass, key: order_id}]}
  mailer: {team: growth, engine: lambda, trigger: {mails: {partial: record}}, do: [{effect: email, key: order_id}]}
  ledger: {team: money, trigger: sales, do: [{write: entry, key: order_id}]}
  crm: {team: growth, trigger: sales, do: [{write: fan_profile, key: order_id}]}
  door-list: {team: fulfilment, trigger: sales, do: [{write: guest, key: order_id}]}
workflow: {start: fan-app}
expect: {once: [charge, ticket, email], all_or_none: [[sale, ticket]], rides_out: 5m}

scenarios:
  calm: {result: done, outcome: []}
  payment-reply-is-lost:
    summary: The app retries with the same key, and Stripe charges once.
    faults: [{drop: payments -> checkout}]
    result: done
    effects: {charge: 1}
    outcome: []
  issuer-crashes:
    summary: The sale is delivered again, and the ticket is issued.
    faults: [{crash: issuer, before: ticket}]
    result: done
    effects: {ticket: 1}
    outcome: []
  mailer-crashes-after-sending:
    summary: The message is delivered again, and the key stops a second email.
    faults: [{crash: mailer, after: email}]
    result: done
    effects: {email: 1}
    outcome: []

allow:
  - {rule: HW301, because: "the fan waits for the card to be accepted"}
  - {rule: HW310, because: "one instance stands for a whole deployment, so each crash is the worst case"}
  - {rule: HW402, because: "the alarms on the dead-letter queues find unfinished orders"}
  - {rule: HW403, because: "a sale is not undone; on-call redrives it until the ticket exists"}
