# check: FAIL STUCK
# Nothing says which run the signal is for.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved}
      - {effect: parcel, key: order_id}
  boss: {kind: client, do: [{signal: approved}]}
expect: {once: [parcel]}
