# The same checkout, repaired. Related rows commit together, a refund first claims the checkout, and sweeps queue a
# lost webhook or refund again.
name: repaired
summary: A checkout with whole transactions, a claim before each refund, and sweeps for lost tasks.
max_outage: 5m
rows:
  checkout: {by: checkout_id, states: [open, paid, completed, releasing, released], initial: open}
  event: {by: checkout_id, states: [stored]}
  voucher: {by: checkout_id, states: [free, used], initial: free}
  delivery: {by: checkout_id, states: [pending, sent]}
workflow:
  unique: [checkout_id]                 # keeps the search short; the storefront still repeats its calls
channels:
  completions: {product: celery_redis}
  webhooks: {product: celery_redis}
  mails: {product: celery_redis}
  refunds: {product: celery_redis}
  psp_events: {kind: queue, dlq: true, redrive: provider}   # the provider's own webhook retries
nodes:
  storefront:
    kind: client
    do:
      - {call: api.initialize, timeout: 30s, retry: 1}
      - choose:
          returns: [{call: api.complete, timeout: 30s, retry: 1}]
          closes_tab: []
  api:
    instances: 2
    concurrency: 8
    handlers:
      initialize:
        - {call: payment_app.charge, timeout: 20s}
        - &record
          tx:
            - {write: event, from: [missing], to: stored, else: [{stop: already processed}]}
            - {write: checkout, from: [open], to: paid, else: []}
          dedup: false
      report: [*record]
      complete: &complete
        - tx:
            - read: checkout
              lock: true
              is:
                completed: [{stop: has order}]
                open: [{fail: not paid}]
                releasing: &released [{fail: released}]
                released: *released
            - {write: voucher, from: [free], to: used, else: []}
            - {choose: {in_stock: [], sold_out: [{fail: insufficient stock}]}, recorded: true}
            - {write: order}
            - {write: checkout, to: completed}
            - {write: delivery, to: pending}
          dedup: false
        - {send: webhooks}
        - {send: mails}
  payment_app:
    kind: external
    handlers:
      charge:
        - tx: [{write: charge, key: checkout_id}, {send: psp_events}]
      refund:
        - {effect: refund, key: checkout_id}
  psp_hook:
    kind: external
    trigger: psp_events
    do: [{call: api.report, timeout: 20s}]
  beat_complete:
    trigger: cron 30m
    concurrency: 1
    do: [{scan: checkout, in: [paid], older: 30m, do: [{send: completions}]}]
  completer:
    trigger: completions
    concurrency: 4
    do: *complete
  beat_release:
    trigger: cron 1h
    concurrency: 1
    do:
      - scan: checkout
        in: [paid]
        older: 6h
        do:
          - {write: checkout, from: [paid], to: releasing, else: [{stop: completed}]}
          - {send: refunds}
      - {scan: checkout, in: [releasing], older: 30m, do: [{send: refunds}]}
      - {scan: delivery, in: [pending], older: 30m, do: [{send: webhooks}]}
  refunder:
    trigger: refunds
    concurrency: 4
    do:
      - {call: payment_app.refund, timeout: 20s, on_error: [{stop: refund failed}]}
      - {write: checkout, from: [releasing], to: released, else: []}
  webhook_worker:
    trigger: webhooks
    concurrency: 4
    do:
      - {call: erp, timeout: 20s, retry: 5, backoff: 10s, on_error: [{stop: left to the sweep}]}
      - {write: delivery, to: sent}
  mailer:
    trigger: mails
    concurrency: 4
    do: [{effect: mail}]
  erp: {kind: external, do: [{effect: notice, key: checkout_id}]}
expect:
  once: [{charge: checkout_id}]
  at_most_once: [refund, {order: checkout_id}, {notice: checkout_id}, {mail: checkout_id}]
  all_or_none: [[charge, order], [order, notice]]
  compensated_by: {charge: refund}
  exclusive: [[order, refund]]
  ends: {delivery: [sent, missing], checkout: [open, completed, released]}
  implies: [{if: {voucher: used}, then: order}, {if: mail, then: order}]
  tolerate:
    - {anomaly: DUP, of: mail, because: a second mail is harmless}
    - {anomaly: PARTIAL, of: api, because: "the webhook is swept, and the mail is optional"}
    - {anomaly: PARTIAL, of: completer, because: "the webhook is swept, and the mail is optional"}

scenarios:
  calm: {choose: [returns, in_stock], result: done, outcome: []}
  crash-after-the-order:
    faults: [{crash: api, after: complete/tx}]
    choose: [returns, in_stock]
    result: partial
  crash-after-the-payment-event:
    faults: [{partition: payment_app -> api, for: 2m}, {crash: api, after: report/tx}]
    choose: [in_stock]
    result: done
  webhook-worker-crashes:
    faults: [{crash: webhook_worker, before: erp}]
    choose: [returns, in_stock]
    result: done
    outcome: []
  sold-out:
    choose: [returns, sold_out]
    result: undone
  refund-is-lost:
    faults: [{drop: refunder -> payment_app}]
    choose: [returns, sold_out]
    result: undone
  restocked-during-the-refund:
    summary: The refund has claimed the checkout, so its completion stops before it looks at the stock.
    choose: [closes_tab, sold_out]
    result: undone

allow:
  - {rule: HW102, on: completer, because: the beat queues it again}
  - {rule: HW102, on: refunder, because: the beat queues it again}
  - {rule: HW102, on: webhook_worker, because: the beat queues it again}
  - {rule: HW105, on: webhooks, because: the beat queues it again}
  - {rule: HW202, on: api, because: the checkout is locked and read in the same transaction}
  - {rule: HW202, on: completer, because: the checkout is locked and read in the same transaction}
  - {rule: HW403, on: api, because: later steps are swept or optional}
  - {rule: HW201, on: webhooks, because: the beat queues it again}
  - {rule: HW102, on: mailer, because: support can send the confirmation again}
  - {rule: HW105, on: mails, because: support can send the confirmation again}
  - {rule: HW310, because: "one instance for each worker keeps the search short"}
