# check: FAIL STUCK
# Only `sold_out` in each attempt leads to the refund. A crash after its claim leaves the order in `refunding`.
rows:
  order: {by: order_id, states: [paid, shipped, refunding, refunded]}
channels:
  jobs: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{write: order, from: [missing], to: paid, else: []}]}
  beat:
    trigger: cron 1m
    do: [{scan: order, in: [paid], do: [{send: jobs}]}]
  fulfil:
    trigger: jobs
    do:
      - choose:
          in_stock: [{write: order, from: [paid], to: shipped, else: []}]
          sold_out: []
  release:
    trigger: cron 10m
    do:
      - scan: order
        in: [paid]
        older: 6h
        do:
          - {write: order, from: [paid], to: refunding, else: [{stop: shipped}]}
          - {effect: refund, key: order_id}
          - {write: order, to: refunded}
workflow: {unique: [order_id]}
expect:
  at_most_once: [refund]
  ends: {order: [shipped, refunded]}
