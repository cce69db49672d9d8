# Design (b): the points are stored under the id of the purchase, which is the same in every copy of the message. A FIFO
# queue would recognise the repeated send, too, but only for five minutes.
name: by-purchase-id
summary: An outbox on SQS, and a consumer that goes by a business key. The relay may send as often as it likes.
channels:
  purchases: {product: sqs, dlq: true, redrive: loyalty-team}
nodes:
  till: {kind: client, do: [{call: shop, key: purchase_id, retry: 3}]}
  shop: {do: [{tx: [{write: purchase}, {send: purchases}]}]}
  loyalty: {trigger: purchases, do: [{write: points, key: purchase_id}]}
workflow: {start: till, core: [shop, loyalty]}
expect: {once: [purchase, points]}

scenarios:
  calm: {outcome: []}
  loyalty-dies-after-the-commit:
    summary: The same message comes again, and the key does what the inbox did.
    faults: [{crash: loyalty, after: work}]
    outcome: []
  the-confirmation-is-lost:
    summary: Two messages with two ids tell of one purchase. The second finds its points booked.
    faults: [{drop: purchases -> shop}]
    outcome: []
