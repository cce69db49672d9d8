name: naive-checkout
nodes:
  web: {kind: client, do: [{call: shop, retry: 2}]}
  shop:
    do:
      - call: stock
      - call: pay
      - write: order
      - publish: orders
  stock: {do: [{write: reserved}]}
  pay: {do: [{effect: charge}]}
  mailer: {trigger: orders, do: [{effect: email}]}
