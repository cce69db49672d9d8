# check: FAIL DUP
# The effect needs both senders.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved}
      - {wait: paid}
      - {effect: parcel}
  boss: {kind: client, do: [{signal: approved, key: order_id}]}
  bank: {kind: client, do: [{signal: paid, key: order_id}]}
expect: {once: [parcel]}
