# Design (a): as it grew. The app retries a purchase that has no key, and checkout stores the sale before it publishes.
name: retries-without-keys
summary: Ticket sales in 16 nodes. A lost reply charges twice, and a crash leaves a paid order without a ticket.
channels:
  sales: {product: sns_sqs, schema: sale.v1, dlq: true, redrive: on-call}
  tickets: {product: sqs, schema: ticket.v1, dlq: true, redrive: team-fulfilment}
  mails: {product: sqs, schema: mail.v1, dlq: true, redrive: team-growth}
nodes:
  fan-app: {kind: client, do: [{call: gateway, timeout: 5s, retry: 2}]}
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
      - {write: sale, key: order_id}
      - publish: sales
  pricing: {team: orders, do: [{read: prices}]}
  seats: {team: orders, do: [{write: seat_hold, key: order_id}]}
  payments: {team: money, do: [{call: stripe, timeout: 800ms, retry: 1}]}
  stripe: {kind: external, idempotency: true, latency: 200ms, do: [{effect: charge}]}
  issuer: {team: fulfilment, trigger: sales, ack: before, do: [{tx: [{write: ticket, key: order_id}, {send: tickets}]}]}
  wallet: {team: fulfilment, trigger: tickets, do: [{call: passkit, key: order_id, timeout: 2s}, {send: mails}]}
  passkit: {kind: external, idempotency: true, latency: 150ms, do: [{effect: pass, key: order_id}]}
  mailer: {team: growth, engine: lambda, trigger: {mails: {partial: record}}, do: [{effect: email}]}
  ledger: {team: money, trigger: sales, do: [{write: entry, key: order_id}]}
  crm: {team: growth, trigger: sales, do: [{write: fan_profile, key: order_id}]}
  door-list: {team: fulfilment, trigger: sales, do: [{write: guest, key: order_id}]}
workflow: {start: fan-app}
expect: {once: [charge, ticket, email], all_or_none: [[sale, ticket]]}

scenarios:
  calm: {result: done, outcome: []}
  payment-reply-is-lost:
    summary: Checkout times out, the app retries, and the card is charged twice.
    faults: [{drop: payments -> checkout}]
    result: done
    effects: {charge: 2}
    outcome: [DUP]
  issuer-crashes:
    summary: The sale was acknowledged before the work, so the ticket is never issued.
    faults: [{crash: issuer, before: ticket}]
    result: partial
    effects: {sale: 1, ticket: 0}
    outcome: [LOST, SAGA]
  mailer-crashes-after-sending:
    summary: The message is delivered again, and the fan gets two emails.
    faults: [{crash: mailer, after: email}]
    result: done
    effects: {email: 2}
    outcome: [DUP]
  checkout-crashes-before-publishing:
    summary: The sale is stored but not published, and checkout stays down for longer than the app retries.
    faults: [{crash: checkout, after: sale, restart: 10m}]
    result: partial
    effects: {sale: 1, ticket: 0}
    outcome: [ORPHAN, PARTIAL, SAGA]

allow:
  - {rule: HW102, on: issuer, because: "a mistake that this file shows; keys-and-outbox acknowledges last"}
  - {rule: HW201, because: "a mistake that this file shows; keys-and-outbox has a tx"}
  - {rule: HW202, because: "a mistake that this file shows; keys-and-outbox has keys"}
  - {rule: HW301, because: "the fan waits for the card to be accepted"}
  - {rule: HW310, because: "one instance stands for a whole deployment, so each crash is the worst case"}
  - {rule: HW402, because: "the alarms on the dead-letter queues find unfinished orders"}
  - {rule: HW403, because: "a sale is not undone; on-call redrives it until the ticket exists"}
