# check: FAIL STUCK
# The sender is slow, but nothing makes it wait for the run.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved, early: dropped}
      - {effect: parcel, key: order_id}
  boss: {kind: client, do: [{wait: 1s}, {signal: approved, key: order_id}]}
expect: {once: [parcel]}
