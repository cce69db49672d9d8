# Design (d): the queue makes it at least once, a key at the provider makes it at most once. Together: once.
name: queue-and-key
summary: Email behind a queue, with a key at the provider. Only the performer of an effect can deduplicate it.
channels:
  mails: {kind: queue, lease: 30s, max_deliveries: 20, dlq: true, redrive: messaging}
nodes:
  web: {kind: client, do: [{call: shop, retry: 3}]}
  shop:
    team: orders
    do: [{tx: [{write: order}, {send: mails}]}]
  mailer:
    team: messaging
    trigger: mails
    # A table of sent mails in the mailer is not enough: it can crash between the send and the write, in either order.
    do: [{call: provider, timeout: 5s, key: order_id}]
  provider: {kind: external, idempotency: true, latency: 200ms, do: [{effect: email}]}
workflow: {start: web, core: [shop, mailer, provider], must_complete: true}
expect:
  once: [order, email]
  all_or_none: [[order, email]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  the-provider-is-down-for-five-minutes:
    summary: Ten deliveries fail, the eleventh sends the mail.
    faults: [{down: provider, at: 0s, for: 5m}]
    result: done
    effects: {email: 1}
    outcome: []
  the-acknowledgement-gets-lost:
    summary: The second delivery calls the provider with the same key, and no second mail leaves.
    faults: [{crash: mailer, after: work}]
    result: done
    effects: {email: 1}
    outcome: []
  the-mailer-sleeps-beyond-its-lease:
    summary: Both deliveries run to the end, and both carry the key.
    faults: [{pause: mailer, before: provider, for: 45s}]
    result: done
    effects: {email: 1}
    outcome: []
  the-providers-answer-gets-lost:
    summary: It is unknown whether the mail was sent. With a key, it is safe to retry.
    faults: [{drop: provider -> mailer}]
    result: done
    effects: {email: 1}
    outcome: []
  a-mail-that-can-never-be-sent:
    summary: No key helps here. After twenty deliveries the mail is dead-lettered, and waits for a redrive.
    faults: [{poison: provider/email}]
    result: parked
    effects: {email: 0}
    outcome: [PARKED, SAGA]
