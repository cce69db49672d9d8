# check: PASS
# The retries go on for longer than the horizon, and then end.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {do: [{call: cards, key: order_id}], retry: forever, backoff: 1m, within: 3d, on_error: [{fail: unpaid}]}
  cards: {do: [{effect: charge, key: order_id}]}
expect: {at_most_once: [charge], all_or_none: []}
