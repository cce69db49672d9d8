# Design (b): the function names the messages that failed (ReportBatchItemFailures), and only those come back. A
# function that crashes reports nothing, so each mail needs a key as well.
name: failed-items-only
summary: A function behind SQS that reports single failures. One invoice is parked, and nine are mailed once.
channels:
  invoices: {product: sqs, lease: 3m, max_deliveries: 3, dlq: true, redrive: billing-team}
nodes:
  billing: {kind: client, do: [{send: invoices}]}
  mailer:
    kind: function
    max_runtime: 30s
    trigger: {invoices: {batch: 10, window: 5s, partial: record, commit: batch}}
    do: [{compute: render}, {effect: email, key: invoice_id}]
workflow: {start: billing, core: [mailer], must_complete: true}
expect: {once: [email], rides_out: 5m}

scenarios:
  calm: {load: {count: 10, every: 1ms}, result: done, outcome: []}
  the-last-of-ten-is-bad:
    summary: Nine messages are deleted after the first attempt. The bad one comes back alone, and is parked alone.
    load: {count: 10, every: 1ms}
    faults: [{poison: mailer/render, nth: 10}]
    result: {done: 9, parked: 1}
    effects: {email: 9}
    outcome: [PARKED]
  the-first-of-ten-is-bad:
    summary: The function continues after the failure, and nine customers get their invoice.
    load: {count: 10, every: 1ms}
    faults: [{poison: mailer/render}]
    result: {done: 9, parked: 1}
    effects: {email: 9}
    outcome: [PARKED]
  mailer-dies-in-the-middle:
    summary: The whole batch comes back, and the key stops the five mails that have left already.
    load: {count: 10, every: 1ms}
    faults: [{crash: mailer, after: email, nth: 5}]
    result: done
    effects: {email: 10}
    outcome: []
