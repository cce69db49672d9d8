# Design (a): default SQS and Lambda. The function gets ten messages and can only succeed or fail as a whole.
# If one throws, all ten are redelivered: earlier ones are mailed again, and later ones are never processed.
name: whole-batch
summary: A function behind SQS. One bad invoice fails its batch, and nine good ones are redelivered and parked with it.
channels:
  invoices: {product: sqs, lease: 3m, max_deliveries: 3, dlq: true, redrive: billing-team}
nodes:
  billing: {kind: client, do: [{send: invoices}]}
  mailer:
    kind: function
    max_runtime: 30s
    trigger: {invoices: {batch: 10, window: 5s}}
    do: [{compute: render}, {effect: email}]
workflow: {start: billing, core: [mailer], must_complete: true}
expect: {once: [email]}

scenarios:
  calm: {load: {count: 10, every: 1ms}, result: done, outcome: []}
  the-last-of-ten-is-bad:
    summary: Nine customers get their invoice three times, and all ten messages are parked. A redrive mails them again.
    load: {count: 10, every: 1ms}
    faults: [{poison: mailer/render, nth: 10}]
    result: {done: 9, parked: 1}
    effects: {email: 27}
    outcome: [DUP, PARKED]
  the-first-of-ten-is-bad:
    summary: No invoice is sent before a redrive. Nine good messages use up their deliveries without ever being tried.
    load: {count: 10, every: 1ms}
    faults: [{poison: mailer/render}]
    result: parked
    effects: {email: 0}
    outcome: [PARKED]
  mailer-dies-in-the-middle:
    summary: Five invoices were mailed and no message was deleted. The batch starts again from the first.
    load: {count: 10, every: 1ms}
    faults: [{crash: mailer, after: email, nth: 5}]
    result: done
    effects: {email: 15}
    outcome: [DUP]

allow:
  - {rule: HW202, because: "a mail without a key; failed-items-only gives it one"}
  - {rule: HW210, because: "the batch that comes back whole is the point of this file"}
