# Design (a): charge, wait, believe the answer. What the shop knows of the money is what one HTTP response told it.
# A timeout is not a result: the money may have moved, and only the payment provider (psp) knows.
name: trust-the-response
summary: A charge whose only evidence is the response. A timeout leaves it unknown, and a retry charges twice.
nodes:
  customer: {kind: client, do: [{call: shop, timeout: 5s, retry: 1}]}
  shop:
    team: shop
    do:
      - {call: psp.charge, timeout: 2s}        # no key: the provider cannot tell a second try from a second order
      - write: paid
  psp: {kind: external, idempotency: false, latency: 500ms, handlers: {charge: [{effect: charged}]}}
workflow: {start: customer, core: [shop, psp]}
expect:
  once: [charged, paid]
  all_or_none: [[charged, paid]]

scenarios:
  calm: {result: done, outcome: []}
  the-answer-is-late:
    summary: The first charge goes through, but its reply is late. The customer tries again, and pays twice.
    faults: [{delay: psp -> shop, by: 5s}]
    result: done
    effects: {charged: 2}
    outcome: [DUP]
  the-provider-is-slow-for-a-while:
    summary: Both charges succeed, and both replies are late. The customer pays twice and sees "payment failed".
    faults: [{slow: psp, at: 0s, by: 3s, for: 20s}]
    result: partial
    effects: {charged: 2, paid: 0}
    outcome: [DUP, ORPHAN, SAGA]
  shop-dies-before-it-writes:
    summary: The card is charged, and no row in the shop records it.
    faults: [{crash: shop, before: paid, restart: 10m}]
    result: partial
    effects: {charged: 1, paid: 0}
    outcome: [ORPHAN, SAGA]
  shop-dies-before-it-answers:
    summary: The payment is made and recorded, but the customer gets no answer.
    faults: [{crash: shop, after: work, restart: 10m}]
    result: done
    effects: {charged: 1, paid: 1}
    outcome: [ORPHAN]
  provider-is-down:
    summary: A refusal is a clean failure. No money moved, and the customer gets an error.
    faults: [{down: psp, at: 0s, for: 10m}]
    result: refused
    effects: {charged: 0}
    outcome: []

allow:
  - {rule: HW202, on: shop, because: "customers press twice; without a key each press is an order"}
  - {rule: HW204, because: "the point of this file; own-intent asks with a key, so it can safely ask again"}
  - {rule: HW403, because: "nothing gives the money back, since nothing remembers that it was taken"}
