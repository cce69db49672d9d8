# Why was a message in orders lost?
# pay is down for 2s
# pay refuses the call from billing
# billing catches the error, and does not retry the record
# billing skips the message of web-1
channels: {orders: {kind: topic}}
nodes:
  web: {kind: client, do: [{publish: orders}]}
  billing: {trigger: {orders: {on_error: skip}}, do: [{call: pay}]}
  pay: {do: [{effect: charge, key: order_id}]}
expect: {once: [charge]}
scenarios: {story: {faults: [{down: pay, at: 0s, for: 2s}]}}
