# Design (c): a queue between. The mail is committed with the order, and tried up to twenty times before it is parked.
name: queue
summary: Email behind a queue. A crash no longer loses the mail but can duplicate it, and the design accepts that.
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
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  the-mailer-is-down-for-five-minutes:
    summary: The mail stays in the queue, and is sent once when the mailer is back.
    faults: [{down: mailer, at: 0s, for: 5m}]
    result: done
    effects: {order: 1, email: 1}
    outcome: []
  the-acknowledgement-gets-lost:
    summary: The mailer crashes after sending and before acknowledging. One order, two mails.
    faults: [{crash: mailer, after: work}]
    result: done
    effects: {order: 1, email: 2}
    outcome: [DUP]
  the-mailer-sleeps-beyond-its-lease:
    summary: Nothing crashed. The queue cannot tell a slow worker from a dead one.
    faults: [{pause: mailer, before: email, for: 45s}]
    result: done
    effects: {order: 1, email: 2}
    outcome: [DUP]
  a-mail-that-can-never-be-sent:
    summary: After twenty attempts the mail is dead-lettered. It is not sent, but there is a record of it.
    faults: [{poison: mailer/email}]
    result: parked
    effects: {order: 1, email: 0}
    outcome: [PARKED, SAGA]
  shop-dies-after-the-commit:
    summary: The order is stored. The relay misses the queue's acknowledgement and resends, so there are two mails.
    faults: [{crash: shop, after: work}]
    result: done
    effects: {order: 1, email: 2}
    outcome: [DUP]
