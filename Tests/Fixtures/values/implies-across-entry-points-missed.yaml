# check: FAIL STATE
# A payment that comes after the 30 minutes charges an order that is cancelled. Both effects have the same `order_id`.
# run: --start buyer.order --start buyer.pay --same order_id --fault '{down: psp, for: 1h}'
nodes:
  buyer:
    kind: client
    handlers:
      order: [{call: flow, key: order_id}]
      pay: [{call: psp, key: order_id, retry: 20}]
  psp: {work: durable, do: [{effect: charge, key: order_id}, {signal: paid, key: order_id}]}
  flow:
    work: durable
    do:
      - {reply: started}
      - {wait: {paid: [{effect: parcel, key: order_id}]}, timeout: 30m, else: [{effect: cancellation, key: order_id}]}
expect: {implies: [{if: charge, not: cancellation}]}
