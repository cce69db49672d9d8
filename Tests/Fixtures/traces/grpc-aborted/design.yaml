name: checkout
nodes:
  web: {kind: client, do: [{call: shop, timeout: 10s}]}
  shop: {concurrency: 100, do: [{call: pay, timeout: 500ms, retry: 1, backoff: 0s}]}
  pay: {concurrency: 100, do: [{effect: charge}]}
expect: {once: [charge]}
spans:
  names:
    pay/charge: {rpc.method: Charge}
