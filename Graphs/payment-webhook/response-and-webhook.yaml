# Design (b): the provider (psp) responds, and sends a webhook as well. Both handlers write the status into the same
# row. The last write wins, and the network decides which is last. Without faults the second write only repeats the
# first, so the bug goes unnoticed: that is how this design gets into production.
name: response-and-webhook
summary: Response and webhook write the same row. The late status of an old payment overwrites a newer one.
nodes:
  customer: {kind: client, do: [{call: shop.pay, key: payment_id, timeout: 10s}]}
  shop:
    team: shop
    concurrency: 10
    handlers:
      pay:
        - {call: psp.charge, key: payment_id, timeout: 2s, retry: 1}
        - write: status
      webhook:
        - write: status                 # no key: a repeated status is two updates; no version: a late old status wins
  psp:
    kind: external
    idempotency: true
    latency: 300ms
    handlers:
      charge:
        - {effect: decision}
        - reply: decided
        - {call: shop.webhook, await: false}
workflow: {start: customer, core: [shop, psp]}
expect:
  once: [decision]
  ordered: [{shop: order_id}]

scenarios:
  calm: {result: done, effects: {status: 2}, outcome: [DUP]}
  declined-and-then-paid:
    summary: An order has two payments. The webhook of the first is late, and its status is written last.
    load: {count: 2, every: 1s, same: [order_id]}
    faults: [{delay: psp -> shop, nth: 2, by: 5s}]
    result: done
    effects: {decision: 2, status: 4}
    outcome: [DUP, OOO]
  the-answer-is-late:
    summary: With the key, the shop's retry charges once. Three messages report the charge, and each is an update.
    faults: [{delay: psp -> shop, by: 5s}]
    result: done
    effects: {decision: 1, status: 3}
    outcome: [DUP]
  shop-dies-before-it-writes:
    summary: The provider calls once, and the shop crashes. The payment is decided, but no row records it.
    faults: [{crash: shop, before: pay/status}]
    result: partial
    effects: {decision: 1, status: 0}
    outcome: [LOST, ORPHAN]

allow:
  - {rule: HW501, on: shop, because: "the point of this file: two handlers, one row, and no order between them"}
  - {rule: HW202, on: shop, because: "left out to show it; own-intent writes once, by key"}
