# check: PASS
# Each order gets one entry.
rows:
  account: {by: customer_id, states: [active, blocked], initial: active}
  order: {by: order_id, states: [new, paid], initial: new}
channels:
  paid: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - {read: account, is: {blocked: [{fail: blocked}]}}
      - {tx: [{write: order, from: [new], to: paid, else: [{stop: paid}]}, {send: paid}]}
  books: {trigger: paid, do: [{tx: [{write: entry}]}]}
expect: {once: [entry]}
