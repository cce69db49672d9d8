# check: FAIL HW404
# warns: HW910 `refund`
# No listed expectation covers the repeated refund.
nodes:
  web: {kind: client, do: [{call: shop, key: order_id}]}
  shop:
    work: durable
    do:
      - {effect: charge, key: order_id, undo: {effect: refund}}
      - {choose: {stocked: [{effect: parcel, key: order_id}], gone: [{fail: sold out}]}}
expect: {once: [charge, parcel]}
