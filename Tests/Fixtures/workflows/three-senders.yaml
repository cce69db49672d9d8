# check: FAIL STATE
# The forbidden effect needs the signals of three senders.
nodes:
  web: {kind: client, do: [{call: order, key: id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: started}
      - {wait: paid, timeout: 1d, else: [{stop: expired}]}
      - {wait: packed, timeout: 1d, else: [{stop: expired}]}
      - {wait: shipped, timeout: 1d, else: [{stop: expired}]}
      - {effect: bad, key: id}
  bank: {kind: client, do: [{signal: paid, key: id}]}
  store: {kind: client, do: [{signal: packed, key: id}]}
  carrier: {kind: client, do: [{signal: shipped, key: id}]}
expect: {never: [bad]}
