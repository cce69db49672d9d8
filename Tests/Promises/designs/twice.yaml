name: twice
nodes:
  web: {kind: client, do: [{call: shop, retry: 1}]}
  shop: {do: [{write: order}]}
expect: {once: [order]}
