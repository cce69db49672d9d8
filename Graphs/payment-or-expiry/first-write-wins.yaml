# Design (b): each write holds only if what its handler read is unchanged, as `UPDATE … WHERE status = 'open'` does.
name: first-write-wins
summary: Payment and expiry write conditionally, so an order is paid or cancelled.
channels:
  expiry: {kind: queue, dlq: true, redrive: shop-team}
nodes:
  customer:                             # retries each call for six minutes
    kind: client
    backoff: [1s, 1m, 5m]
    do: [{call: shop.place, retry: 3}, {wait: 10m}, {call: shop.pay, retry: 3}]
  shop:
    concurrency: 10
    handlers:
      place: [{tx: [{write: order, key: order_id}, {send: expiry, delay: 30m}]}]
      expiry:
        - {read: paid, row: order_id, found: [{stop: is paid}]}
        - {write: cancelled, row: order_id, key: order_id, if: unchanged, else: [{stop: is paid}]}
      pay:
        - {read: cancelled, row: order_id, found: [{stop: has expired}]}
        - {write: paid, row: order_id, key: order_id, if: unchanged, else: [{stop: has expired}]}
expect: {exclusive: [[paid, cancelled]], rides_out: 5m}

scenarios:
  paid-in-time: {result: done, effects: {paid: 1, cancelled: 0}, outcome: []}
  paid-at-the-last-moment:
    summary: The payment is held until the expiry has read. Both checks pass, and the expiry's write is refused.
    faults: [{hold: shop, before: pay/paid, until: expiry/paid}]
    result: done
    effects: {paid: 1, cancelled: 0}
    outcome: []
