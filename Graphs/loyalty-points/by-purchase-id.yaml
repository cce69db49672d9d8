# Design (b): the points are stored under the id of the purchase, which is the same in every copy of the message. A FIFO
# queue would recognise the repeated send, too, but only for five minutes.
name: by-purchase-id
summary: An outbox on SQS, and a consumer that deduplicates by a business key. Repeated sends are harmless.
channels:
  purchases: {product: sqs, dlq: true, redrive: loyalty-team}
nodes:
  till: {kind: client, do: [{call: shop, key: purchase_id, retry: 3}]}
  shop: {do: [{tx: [{write: purchase}, {send: purchases}]}]}
  loyalty: {trigger: purchases, do: [{write: points, key: purchase_id}]}
workflow: {start: till, core: [shop, loyalty]}
expect: {once: [purchase, points], rides_out: 5m}

scenarios:
  calm: {result: done, outcome: []}
  loyalty-dies-after-the-commit:
    summary: The same message is redelivered, and the key deduplicates it as the inbox did.
    faults: [{crash: loyalty, after: work}]
    result: done
    effects: {points: 1}
    outcome: []
  the-confirmation-is-lost:
    summary: One purchase arrives as two messages with different ids. The key deduplicates the second.
    faults: [{drop: purchases -> shop}]
    result: done
    effects: {points: 1}
    outcome: []
