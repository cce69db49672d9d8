# Why was a message in orders lost?
# stats is down for 2s
# stats refuses the call from billing
# billing catches the error, and does not retry the record
# billing skips the rest of its poll, with web-1 (on_error: skip_rest)
# billing skips the message of web-1
channels: {orders: {kind: topic, partitions: 1}}
nodes:
  web: {kind: client, do: [{publish: orders, event: viewed}, {publish: orders, event: paid}]}
  billing:
    trigger: {orders: {on_error: skip_rest, batch: 5, window: 1s}}
    do: [{when: viewed, call: stats}, {when: paid, effect: charge, key: order_id}]
  stats: {do: [{compute: sum}]}
expect: {once: [charge]}
scenarios: {story: {faults: [{down: stats, at: 0s, for: 2s}]}}
