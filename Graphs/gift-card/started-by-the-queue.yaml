# Design (a): the queue triggers the durable function itself. The message stays until the execution has ended, and a
# delivery cannot name its execution. So a redelivered message starts a new one, with an empty journal.
name: started-by-the-queue
summary: A durable function behind SQS. A late step fails, the message returns, and the finished steps are done again.
channels:
  orders: {product: sqs, lease: 15m, max_deliveries: 3, dlq: true, redrive: support}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  issue:
    engine: lambda_durable
    trigger: {orders: {batch: 1}}
    do:
      - {call: cards}                   # each attempt of one execution has the same id, which `cards` recognises
      - {call: mailer}
  cards: {work: idempotent, do: [{write: card}]}
  mailer: {work: idempotent, do: [{effect: email}]}
workflow: {start: shop, core: [issue, cards, mailer], must_complete: true}
expect: {once: [card, email]}

scenarios:
  calm: {result: done, outcome: []}
  the-mailer-is-down-for-ten-seconds:
    summary: The step is tried again within its execution, and the journal has the card.
    faults: [{down: mailer, at: 0s, for: 10s}]
    result: done
    effects: {card: 1, email: 1}
    outcome: []
  the-mailer-is-down-for-ten-minutes:
    summary: Six attempts, and the execution fails. The next one knows nothing of it, and issues a second card.
    faults: [{down: mailer, at: 0s, for: 10m}]
    result: done
    effects: {card: 2, email: 1}
    outcome: [DUP]
  the-order-is-delivered-twice:
    summary: Two executions, two cards, two mails.
    faults: [{duplicate: orders}]
    result: done
    effects: {card: 2, email: 2}
    outcome: [DUP]
  the-cards-are-down-until-one-execution-gives-up:
    summary: Three executions overlap. The first gives up with its card issued, and a later one finishes the order.
    faults: [{crash: cards, after: card, restart: 80m}]
    result: done
    outcome: [DUP, PARKED, SAGA]
