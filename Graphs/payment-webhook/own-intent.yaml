# Design (c): the shop writes down what it wants before it asks, and asks under a key of its own. Answer and webhook are
# only news about that row, in any order and any number. If no news comes, the shop goes and asks again with the same
# key, which moves no money a second time.
name: own-intent
summary: An intent of one's own, a webhook that is stored, and a timer for the news that never came.
channels:
  hooks: {kind: queue, max_deliveries: 3, dlq: true, redrive: provider}      # the provider's own
nodes:
  customer: {kind: client, do: [{call: shop.pay, key: payment_id, timeout: 2s, retry: 3}]}
  shop:
    team: shop
    work: durable
    handlers:
      pay:
        - {write: intent, key: payment_id}
        - reply: pending                # the customer looks at the row, and not at this connection
        - {call: psp.charge, key: payment_id, timeout: 2s, retry: 2, on_error: ignore}
        - {wait: settled, timeout: 10m, else: [{call: psp.charge, key: payment_id, timeout: 2s}]}
        - {write: paid, key: payment_id}
      webhook: [{signal: settled, key: payment_id}]
  psp:
    kind: external
    idempotency: true
    latency: 300ms
    handlers:
      charge:
        - {effect: charged}              # the caller's key makes it one: `idempotency`
        - {send: hooks, key: payment_id}
  caller: {kind: external, trigger: hooks, do: [{call: shop.webhook, key: payment_id, timeout: 2s}]}
workflow: {start: customer, core: [shop], must_complete: true}
expect:
  once: [intent, charged, paid]
  all_or_none: [[intent, charged, paid]]

scenarios:
  calm: {outcome: []}
  the-answer-is-late:
    summary: The shop asks again with the same key. One charge, whatever arrives when.
    faults: [{delay: psp -> shop, by: 5s}]
    outcome: [DUP]                       # two webhooks for one charge
  webhook-before-the-answer:
    summary: Legal, and harmless. The news is stored, and the wait that comes later finds it.
    faults: [{delay: psp -> shop, by: 1s}]
    outcome: []
  webhook-twice: {faults: [{duplicate: caller -> shop}], outcome: []}
  webhook-never:
    summary: The provider gives up calling. Ten minutes later the shop asks by itself, which moves no money.
    faults: [{poison: caller/shop.webhook}]
    outcome: [DUP, PARKED]               # two webhooks for one charge, and both in the provider's dead letters
  provider-is-down-for-an-hour:
    summary: The shop asks until it is answered. The webhook of that last charge finds nobody who waits, an ORPHAN.
    faults: [{down: psp, at: 0s, for: 1h}]
    outcome: [ORPHAN]
  shop-dies-before-it-writes:
    summary: The run comes back from its journal, and still knows what it wanted.
    faults: [{crash: shop, before: pay/paid}]
    outcome: []
