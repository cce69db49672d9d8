# check: FAIL STATE
# The signal has to come after the first timeout and before the second.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - wait: approved
        timeout: 1h
        else: [{wait: {approved: [{effect: gift, key: order_id}]}, timeout: 1h, else: []}]
  boss: {kind: client, do: [{signal: approved, key: order_id}]}
expect: {never: [gift]}
