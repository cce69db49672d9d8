# check: PASS
# The answer comes after the horizon of a day.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved, from: outside, takes: 5d}
      - {effect: parcel, key: order_id}
expect: {once: [parcel]}
