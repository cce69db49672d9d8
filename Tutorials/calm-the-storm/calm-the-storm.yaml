name: calm-the-storm
nodes:
  web: {kind: client, do: [{call: shop, timeout: 5s}]}
  shop:
    concurrency: 100
    do:
      - {call: stock, timeout: 1s, retry: 3}
  stock:
    latency: 100ms
    concurrency: 1
    do:
      - {write: reserved, key: order_id}
expect:
  once: [reserved]
  answers: [{of: web, within: 2s, recovers: 20s}]
scenarios:
  stock-pauses:
    load: 6/s for 1m
    faults: [{pause: stock, at: 10s, for: 5s}]
  request-is-lost:
    faults: [{drop: shop -> stock}]
    result: done
