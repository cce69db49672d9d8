# check: FAIL DUP
# The reminder has no key. That needs silence and a fault.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: approved, from: outside, timeout: 1h, else: [{effect: reminder}]}
expect: {at_most_once: [reminder]}
