# check: FAIL DUP
# A crash after the gift rolls the claim back, and the buyer tries the coupon again after the restart.
rows:
  claim: {by: coupon_id}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    concurrency: 8
    instances: 2
    do:
      - tx:
          - {write: claim, from: [missing], to: found, else: [{stop: used}]}
          - {effect: gift}
        dedup: false
expect:
  at_most_once: [{gift: coupon_id}]
