# Design (c): a queue between. Committed with the order, delivered until it is acknowledged: at least one mail.
name: queue
summary: Email behind a queue. The mail can no longer be lost, only duplicated, and the design accepts that.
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
    summary: The mailer crashes after sending and before acknowledging. One order, two mails.
    faults: [{crash: mailer, after: work}]
    outcome: [DUP]
  the-mailer-sleeps-beyond-its-lease:
    summary: Nothing crashed. The queue cannot tell a slow worker from a dead one.
    faults: [{pause: mailer, before: email, for: 45s}]
    outcome: [DUP]
  a-mail-that-can-never-be-sent:
    summary: After twenty attempts the mail is dead-lettered. It is not sent, but there is a record of it.
    faults: [{poison: mailer/email}]
    outcome: [PARKED, SAGA]
  shop-dies-after-the-commit:
    summary: The order is stored. The relay misses the queue's acknowledgement and resends, so there are two mails.
    faults: [{crash: shop, after: work}]
    outcome: [DUP]
