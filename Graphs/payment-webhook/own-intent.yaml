# Design (c): the shop stores its intent before it calls, and calls with its own idempotency key. It then waits for the
# webhook, which may come early or twice; the first response is not used. Without a webhook for ten minutes, the shop
# asks again with the same key, which does not charge twice, and believes that response.
name: own-intent
summary: A stored intent, a stored webhook, and a timer that asks the provider again if no webhook arrives.
channels:
  hooks: {kind: queue, max_deliveries: 3, backoff: 2m, dlq: true, redrive: provider}      # the provider's own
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
        - {effect: charged}              # deduplicated by the caller's key: `idempotency`
        - {send: hooks, key: payment_id}
  caller: {kind: external, trigger: hooks, do: [{call: shop.webhook, key: payment_id, timeout: 2s}]}
workflow: {start: customer, core: [shop], must_complete: true}
expect:
  once: [intent, charged, paid]
  all_or_none: [[intent, charged, paid]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  the-answer-is-late:
    summary: The shop retries with the same key. The provider charges once, and sends a second webhook.
    faults: [{delay: psp -> shop, by: 5s}]
    result: done
    effects: {charged: 1, paid: 1}
    outcome: [DUP]                       # two webhooks for one charge
  webhook-before-the-answer:
    summary: Allowed, and harmless. The webhook is stored, and the later wait finds it.
    faults: [{delay: psp -> shop, by: 1s}]
    result: done
    effects: {paid: 1}
    outcome: []
  webhook-twice:
    summary: The second webhook finds the run of the first one, and starts nothing.
    faults: [{duplicate: caller -> shop}]
    result: done
    effects: {paid: 1}
    outcome: []
  webhook-never:
    summary: The provider gives up on its webhook. After ten minutes the shop asks again, with no second charge.
    faults: [{poison: caller/shop.webhook}]
    result: done
    effects: {charged: 1, paid: 1}
    outcome: [DUP, PARKED]               # two webhooks for one charge, and both in the provider's dead letters
  provider-is-down-for-an-hour:
    summary: The shop retries until it gets a reply. The webhook of that last charge matches no wait, an ORPHAN.
    faults: [{down: psp, at: 0s, for: 1h}]
    result: done
    effects: {charged: 1, paid: 1}
    outcome: [ORPHAN]
  shop-dies-before-it-writes:
    summary: The run resumes from its journal, which has the intent.
    faults: [{crash: shop, before: pay/paid}]
    result: done
    effects: {intent: 1, charged: 1, paid: 1}
    outcome: []
