# Design (b): a plain function takes the message and starts an execution that is named after the order. A second start
# of that name finds the first. The queue no longer repeats a run that fails, so the steps have to keep trying.
name: started-by-name
summary: A plain function between SQS and the durable one. A repeated delivery finds the execution of the first.
max_outage: 7d                          # after 14d the name is forgotten, and a late start is a second execution
channels:
  orders: {product: sqs, lease: 15m, max_deliveries: 3, dlq: true, redrive: support}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  starter:
    kind: function
    max_runtime: 30s
    trigger: {orders: {batch: 1}}
    do: [{call: issue, key: order_id, await: false, reliable: true}]
  issue:
    engine: lambda_durable
    retry: forever
    do:
      - {call: cards}
      - {call: mailer}
  cards: {work: idempotent, do: [{write: card}]}
  mailer: {work: idempotent, do: [{effect: email}]}
workflow: {start: shop, core: [starter, issue, cards, mailer], must_complete: true}
expect: {once: [card, email], rides_out: 10m}

scenarios:
  calm: {result: done, outcome: []}
  the-mailer-is-down-for-ten-minutes:
    summary: The one execution waits, with the card in its journal, and mails it when it can.
    faults: [{down: mailer, at: 0s, for: 10m}]
    result: done
    effects: {card: 1, email: 1}
    outcome: []
  the-order-is-delivered-twice:
    summary: The second start finds the execution of the first.
    faults: [{duplicate: orders}]
    result: done
    effects: {card: 1, email: 1}
    outcome: []
