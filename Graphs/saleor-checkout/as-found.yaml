# A buyer pays through a payment app. The storefront or a sweep then makes the order, or another sweep refunds it.
# Modelled on saleor/saleor at 723cd4eb. The reading is model-labelled; see README.md.
name: as-found
summary: A checkout that can keep a payment without an order, refund an order, and lose its webhook.
max_outage: 5m
rows:
  checkout: {by: checkout_id, states: [open, paid, completed], initial: open}
  event: {by: checkout_id, states: [stored]}
  item: {by: checkout_id, states: [new, charged, releasing, refunded], initial: new}
  voucher: {by: checkout_id, states: [free, used], initial: free}
  delivery: {by: checkout_id, states: [pending, sent, failed]}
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
        - {write: event, from: [missing], to: stored, else: []}
        - {write: item, from: [new], to: charged, else: []}
        - {write: checkout, from: [open], to: paid, else: []}
      report:
        - {write: event, from: [missing], to: stored, else: [{stop: already processed}]}
        - {write: item, from: [new], to: charged, else: []}
        - {write: checkout, from: [open], to: paid, else: []}
      complete: &complete
        - {read: checkout, is: {completed: [{stop: has order}], open: [{fail: not paid}]}}
        - {write: voucher, from: [free], to: used, else: []}
        - tx:
            - {read: checkout, lock: true, is: {completed: [{stop: has order}]}}
            - choose:
                in_stock: []
                sold_out:
                  - {write: voucher, to: free}
                  - {fail: insufficient stock}
              recorded: true
            - {write: order}
            - {write: checkout, to: completed}
          dedup: false
        - {write: delivery, to: pending}
        - {send: webhooks}
        - {send: mails}
  payment_app:
    kind: external
    handlers:
      charge:
        - {effect: charge, key: checkout_id}
        - {send: psp_events}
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
          - {read: item, is: {new: [{stop: nothing}], releasing: [{stop: tried}], refunded: [{stop: done}]}}
          - {write: item, to: releasing}
          - {send: refunds}
  refunder:
    trigger: refunds
    concurrency: 4
    do:
      - {call: payment_app.refund, timeout: 20s, on_error: [{stop: refund failed}]}
      - {write: item, to: refunded}
      - {write: checkout, from: [paid], to: open, else: []}
  webhook_worker:
    trigger: webhooks
    concurrency: 4
    do:
      - do: [{call: erp, timeout: 20s}]
        retry: 5
        backoff: 10s
        on_error: [{write: delivery, to: failed}, {stop: gave up}]
      - {write: delivery, to: sent}
  mailer:
    trigger: mails
    concurrency: 4
    do: [{effect: mail}]
  erp: {kind: external, do: [{effect: notice}]}
expect:
  once: [{charge: checkout_id}]
  at_most_once: [refund, {order: checkout_id}, {notice: checkout_id}, {mail: checkout_id}]
  all_or_none: [[charge, order], [order, mail, notice]]
  compensated_by: {charge: refund}
  exclusive: [[order, refund]]
  ends: {delivery: [sent, missing], item: [new, charged, refunded]}
  implies: [{if: {voucher: used}, then: order}]

scenarios:
  calm: {choose: [returns, in_stock], result: done, outcome: []}
  crash-after-the-order:
    summary: The order commits, and its webhook and mail are never queued. The retry only finds the order.
    faults: [{crash: api, after: complete/tx}]
    choose: [returns, in_stock]
    result: partial
    outcome: [PARTIAL, SAGA]
  crash-after-the-payment-event:
    summary: The provider's report finds the event stored, and skips the rest. The buyer gets no order and no refund.
    faults: [{partition: payment_app -> api, for: 2m}, {crash: api, after: report/event}]
    result: partial
    outcome: [DUP, ORPHAN, SAGA]
  webhook-worker-crashes:
    summary: The task was acknowledged before it ran, and nothing sweeps pending deliveries.
    faults: [{crash: webhook_worker, before: erp}]
    choose: [returns, in_stock]
    result: partial
    outcome: [LOST, SAGA, STUCK]
  sold-out:
    summary: The voucher's release is rolled back with the order, so the refunded buyer has lost the voucher.
    choose: [returns, sold_out]
    result: partial
    outcome: [STATE]
  refund-is-lost:
    summary: The payment is marked before its refund is requested, so the request is never repeated.
    faults: [{drop: refunder -> payment_app}]
    choose: [returns, sold_out]
    result: partial
    outcome: [SAGA, STATE, STUCK]
  restocked-during-the-refund:
    summary: The item is back just as the refund starts. The buyer gets the order and the money.
    choose: [closes_tab, sold_out, sold_out, sold_out, sold_out, sold_out, in_stock]
    result: partial
    outcome: [DIVERGE, SAGA]

allow:
  - {rule: HW102, because: "a defect that this file shows; repaired sweeps lost tasks"}
  - {rule: HW105, because: "a defect that this file shows; repaired sweeps lost tasks"}
  - {rule: HW201, because: "a defect that this file shows; repaired sweeps lost tasks"}
  - {rule: HW202, because: "a defect that this file shows; repaired accepts a repeated mail"}
  - {rule: HW204, because: "a defect that this file shows; repaired gives `notice` a key"}
  - {rule: HW212, because: "a defect that this file shows; repaired claims the checkout for a refund"}
  - {rule: HW403, because: "a defect that this file shows; repaired has one transaction"}
  - {rule: HW310, because: "one instance for each worker keeps the search short"}
