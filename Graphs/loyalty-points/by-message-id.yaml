# Design (a): an outbox here and an inbox there, as in the books. But the inbox keeps the id that SQS gave the message.
# A relay that misses its confirmation sends the row again, and SQS gives that message another id.
name: by-message-id
summary: An outbox on SQS, and an inbox keyed by the broker's id. One lost confirmation doubles the points.
channels:
  purchases: {product: sqs, dlq: true, redrive: loyalty-team}
nodes:
  till: {kind: client, do: [{call: shop, key: purchase_id, retry: 3}]}
  shop: {do: [{tx: [{write: purchase}, {send: purchases}]}]}
  loyalty: {trigger: purchases, do: [{tx: [{write: points}]}]}
workflow: {start: till, core: [shop, loyalty]}
expect: {once: [purchase, points]}

scenarios:
  calm: {result: done, outcome: []}
  loyalty-dies-after-the-commit:
    summary: The same message is redelivered, and the inbox knows its id.
    faults: [{crash: loyalty, after: work}]
    result: done
    effects: {points: 1}
    outcome: []
  the-confirmation-is-lost:
    summary: The relay sends again. Two messages, two ids, two rows in the inbox, and twice the points.
    faults: [{drop: purchases -> shop}]
    result: done
    effects: {points: 2}
    outcome: [DUP]

allow:
  - {rule: HW211, because: "the second id is the point of this file; by-purchase-id has the cure"}
