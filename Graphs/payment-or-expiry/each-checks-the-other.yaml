# Design (a): the expiry skips a paid order, and the payment refuses an expired one. But each reads one row and
# writes another, so both checks can pass. Databases call this write skew.
name: each-checks-the-other
summary: Both handlers check before they write, and an order still ends up paid and cancelled.
channels:
  expiry: {kind: queue, dlq: true, redrive: shop-team}
nodes:
  customer: {kind: client, do: [{call: shop.place, retry: 3}, {wait: 10m}, {call: shop.pay, retry: 3}]}
  shop:
    concurrency: 10
    handlers:
      place: [{tx: [{write: order, key: order_id}, {send: expiry, delay: 30m}]}]
      expiry:
        - {read: paid, row: order_id, found: [{stop: is paid}]}
        - {write: cancelled, row: order_id, key: order_id}
      pay:
        - {read: cancelled, row: order_id, found: [{stop: has expired}]}
        - {write: paid, row: order_id, key: order_id}
expect: {exclusive: [[paid, cancelled]]}

scenarios:
  paid-in-time: {result: done, effects: {paid: 1, cancelled: 0}, outcome: []}
  paid-at-the-last-moment:
    summary: The expiry reads between the read and the write of the payment.
    faults: [{hold: shop, before: pay/paid, until: expiry/paid}]
    result: done
    effects: {paid: 1, cancelled: 1}
    outcome: [DIVERGE]
