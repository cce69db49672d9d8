# check: FAIL LOST
# The worker crashes after `orders.mark`. The redelivery reads its own `paid` and stops, so the licence is never issued.
# run: --fault '{crash: worker, before: licence}'
rows:
  order: {by: order_id, states: [new, paid], initial: new}
channels:
  hooks: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: hooks}]}
  worker:
    trigger: hooks
    do:
      - {read: order, is: {paid: [{stop: already handled}]}}
      - {call: orders.mark}
      - {effect: licence, key: order_id}
  orders:
    handlers:
      mark: [{write: order, to: paid}]
workflow: {unique: [order_id]}
expect: {once: [licence]}
