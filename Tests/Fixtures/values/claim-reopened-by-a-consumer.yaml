# check: FAIL DUP
# A consumer frees the coupon again. That does not make its claim a lock.
rows:
  coupon: {by: coupon_id, states: [free, used], initial: free}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - tx: [{write: coupon, from: [free], to: used, else: [{fail: used}]}, {write: gift}, {send: jobs}]
  sync: {trigger: jobs, do: [{write: coupon, to: free}]}
expect: {once: [gift]}
