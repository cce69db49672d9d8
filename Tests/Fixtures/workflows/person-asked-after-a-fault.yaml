# check: FAIL STATE
# Only a fault leads to the question, and only silence to the gift.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - call: cards
        key: order_id
        retry: 0
        on_error: [{wait: approved, from: outside, timeout: 1h, else: [{effect: gift, key: order_id}]}]
  cards: {do: [{effect: charge, key: order_id}]}
expect: {never: [gift]}
