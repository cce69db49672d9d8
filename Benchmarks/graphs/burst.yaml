# 100,000 requests at once.
name: burst
nodes:
  web: {kind: client, do: [{call: shop, timeout: 1h}]}
  shop: {do: [{call: pay, timeout: 1h}, {write: order}]}
  pay: {do: [{effect: charge}]}
scenarios:
  burst: {load: {count: 100000, every: 0ms}}
