# Design (b): do not wait for the reply. The order no longer needs the mail server, but the mail can be lost.
name: fire-and-forget
summary: Email by a one-way call. The order completes, and the pending mail exists only in memory.
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop:
    team: orders
    do:
      - write: order
      # `await: false` turns "checkout fails" into "the mail is lost", and nothing reports the loss.
      - {call: mailer, await: false}
  mailer: {team: messaging, do: [{effect: email}]}
workflow: {start: web, core: [shop, mailer], must_complete: true}
expect: {once: [order, email]}

scenarios:
  calm: {result: done, outcome: []}
  the-mailer-is-down-for-five-minutes:
    summary: The order is fine. Its mail is lost, and nothing sends it when the mailer is back.
    faults: [{down: mailer, at: 0s, for: 5m}]
    result: partial
    effects: {order: 1, email: 0}
    outcome: [LOST]
  the-mailer-dies-with-the-mail-in-hand:
    summary: The mailer is back after a second, but the mail was only in its memory.
    faults: [{crash: mailer, before: email}]
    result: partial
    effects: {order: 1, email: 0}
    outcome: [LOST]
  the-answer-to-web-gets-lost:
    summary: Not even at most once. Web retries, and both order and mail are duplicated.
    faults: [{drop: shop -> web}]
    result: done
    effects: {order: 2, email: 2}
    outcome: [DUP]
  shop-dies-before-answering:
    summary: The outage outlasts web's retries. The work is done, but web got no answer.
    faults: [{crash: shop, after: work, restart: 5m}]
    result: done
    effects: {order: 1, email: 1}
    outcome: [ORPHAN]

allow:
  - {rule: HW101, because: "nobody remembers the mail; the file queue does"}
  - {rule: HW202, because: "web asks again and neither order nor mail has a key"}
