# check: FAIL STATE
# No timeout is nearly as long as the deadline.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - do: [{call: cards, key: order_id}]
        within: 2h
        on_error: [{effect: apology, key: order_id}]
  cards: {do: [{effect: charge, key: order_id}]}
expect: {never: [apology], tolerate: [{under: [poison], because: only outages matter here}]}
