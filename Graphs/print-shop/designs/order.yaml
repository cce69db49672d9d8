name: order
summary: An order is stored, charged once and printed once.
include: shared/printing.yaml
channels:
  payments:
    kind: queue
    lease: 1m
    max_deliveries: 10
    dlq: true
    redrive: support
    source: shop/store.py#lease
nodes:
  web:
    kind: client
    source: [web/shop.mjs#order, web/shop.mjs#post]
    do: [{call: api, key: order_id, timeout: 5s, retry: 2, backoff: 1s}]
  api:
    source: [shop/api.py#place_order, shop/store.py#add_order]
    do: [{tx: [{write: order, key: order_id}, {send: payments}], dedup: true}]   # a repeat finds its order, and sends nothing
  worker:                     # one more handler for the shared node
    handlers:
      payments:
        source: shop/worker.py#take_payment
        do:
          - effect: charge
            key: order_id
            source: "shop/worker.py#take_payment: partners.charge("
          - send: prints
expect:
  once: [charge, photos]
  all_or_none: [[charge, photos]]
scenarios:
  worker-dies:
    summary: The job comes again, and the provider recognises its key.
    faults: [{crash: worker, after: charge}]
    result: done
    outcome: []
