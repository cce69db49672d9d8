# check: FAIL DUP
# Only the run with the sender comes to the effect.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved}
      - {effect: parcel}
  boss: {kind: client, do: [{signal: approved, key: order_id}]}
expect: {once: [parcel]}
