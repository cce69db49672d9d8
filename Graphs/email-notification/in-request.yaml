# Design (a): the mail is sent inside the request. The order does not need it, and waits for it.
name: in-request
summary: Email within the request. When the mail provider is down, the customer gets an error for a stored order.
nodes:
  web: {kind: client, do: [{call: shop, timeout: 6s, retry: 1}]}
  shop:
    team: orders
    do:
      - {write: order, key: order_id}
      # Side work on the request path: the shop is now only as available as a third party's mail server.
      - {call: mailer, timeout: 3s}
  mailer: {team: messaging, do: [{call: provider, timeout: 2s}]}
  provider: {kind: external, latency: 200ms, do: [{effect: email}]}
workflow: {start: web, core: [shop]}
expect: {once: [order, email]}

scenarios:
  calm: {result: done, outcome: []}
  the-provider-is-down-for-five-minutes:
    summary: The order is stored, but web is told "failed", and no mail is ever sent.
    faults: [{down: provider, at: 0s, for: 5m}]
    result: partial
    effects: {order: 1, email: 0}
    outcome: [ORPHAN]
  the-provider-is-slow:
    summary: A server that answers after three seconds is worse. Two mails, and still an error.
    faults: [{slow: provider, at: 0s, by: 3s, for: 1m}]
    result: done
    effects: {order: 1, email: 2}
    outcome: [DUP, ORPHAN]
  the-answer-gets-lost:
    summary: Web retries and the mail is sent again. The order has a key, the mail has none.
    faults: [{drop: shop -> web}]
    result: done
    effects: {order: 1, email: 2}
    outcome: [DUP]
  shop-is-down:
    summary: Nothing is stored, and web gets an error. That is not an anomaly.
    faults: [{down: shop, at: 0s, for: 5m}]
    result: refused
    effects: {order: 0, email: 0}
    outcome: []

allow:
  - {rule: HW204, because: "web asks twice and the provider takes no key, so two mails are certain over time"}
  - {rule: HW307, on: mailer, because: "an indirect edge that is waited for is the point of this file"}
