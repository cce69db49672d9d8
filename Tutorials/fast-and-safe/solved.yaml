name: fast-and-safe
nodes:
  web: {kind: client, do: [{call: shop, key: order_id, retry: 2}]}
  shop:
    work: durable
    do:
      - {reply: accepted}
      - {call: pay}
  pay:
    latency: 400ms
    do:
      - {effect: charge, key: order_id}
expect:
  once: [charge]
  rides_out: {pay: 5m}
scenarios:
  pay-is-down:
    faults: [{down: pay, at: 0s, for: 5m}]
    result: done
