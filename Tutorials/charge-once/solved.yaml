name: charge-once
nodes:
  app: {kind: client, do: [{call: shop, key: order_id, retry: 3}]}
  shop:
    do:
      - {call: pay, retry: 2}
  pay:
    do:
      - {effect: charge, key: order_id}
expect: {once: [charge]}
