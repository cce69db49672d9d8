# check: PASS
# warns: HW406
# The two services answer each other forever.
channels:
  ping: {kind: queue, dlq: true, redrive: ops}
  pong: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: ping}]}
  a: {trigger: ping, do: [{send: pong, delay: 1h}]}
  b: {trigger: pong, do: [{effect: sync, key: contact_id}, {send: ping, delay: 1h}]}
