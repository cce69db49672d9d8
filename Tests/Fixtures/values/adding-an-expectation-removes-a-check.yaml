# check: PASS
# warns: parcel
# A crash sends two parcels. Without the last line, the check fails. Asking for more must not make it pass.
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
  shop:
    work: durable
    do: [{effect: charge, key: order_id}, {effect: parcel}]
expect: {once: [charge]}
