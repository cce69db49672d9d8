# Every item has the key of its order.
name: items
nodes:
  web: {kind: client, do: [{call: shop, key: order_id}]}
  shop:
    work: durable
    do: [{reply: ok}, {each: 2, by: part_id, do: [{effect: charge, key: order_id}]}]
workflow: {unique: [order_id]}
