# check: PASS
# Only the deadline ends the silence, after a week.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {do: [{wait: approved, from: outside}], within: 7d, on_error: [{effect: letter, key: order_id}]}
      - {effect: parcel, key: order_id}
expect: {once: [parcel]}
