# Design (c): a queue between. Committed with the order, delivered until it is acknowledged: at least one mail.
name: queue
summary: Email behind a queue. The mail cannot be lost any more, only doubled, and that was decided on purpose.
channels:
  mails: {kind: queue, lease: 30s, max_deliveries: 20, dlq: true, redrive: messaging}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop:
    team: orders
    do: [{tx: [{write: order}, {send: mails}]}]
  mailer: {team: messaging, trigger: mails, do: [{effect: email}]}      # works unprotected: see tolerate
workflow: {start: web, core: [shop, mailer], must_complete: true}
expect:
  once: [order, email]
  all_or_none: [[order, email]]
  tolerate: [{anomaly: DUP, of: email, because: "a second confirmation is a nuisance; a missing one is a call"}]

scenarios:
  calm: {outcome: []}
  the-mailer-is-down-for-five-minutes:
    summary: The queue waits. A mailer that is off takes nothing, and uses up none of the twenty deliveries.
    faults: [{down: mailer, at: 0s, for: 5m}]
    outcome: []
  the-acknowledgement-gets-lost:
    summary: The mail is sent and the mailer dies before it can say so. One order, two mails.
    faults: [{crash: mailer, after: work}]
    outcome: [DUP]
  the-mailer-sleeps-beyond-its-lease:
    summary: Nobody died. The queue cannot tell a slow worker from a dead one.
    faults: [{pause: mailer, before: email, for: 45s}]
    outcome: [DUP]
  a-mail-that-can-never-be-sent:
    summary: After twenty attempts it is parked. No mail, and evidence.
    faults: [{poison: mailer/email}]
    outcome: [PARKED, SAGA]
  shop-dies-after-the-commit:
    summary: The order stands. The relay missed the queue's confirmation and sends again, so there are two mails.
    faults: [{crash: shop, after: work}]
    outcome: [DUP]

allow:
  - {rule: HW202, on: mailer, because: "see tolerate; the file queue-and-key ends it"}
  - {rule: HW403, because: "an order without its mail stays an order; the parked mail is sent by hand"}
