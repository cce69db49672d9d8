name: shop
summary: A shop that asks again, and charges again.
nodes:
  web: {kind: client, do: [{call: shop, retry: 2}]}
  shop: {do: [{call: pay}, {write: order, key: order_id}]}
  pay: {do: [{effect: charge, key: order_id}]}
expect: {once: [charge, order]}
scenarios:
  lost-reply:
    faults: [{drop: shop -> web}]
