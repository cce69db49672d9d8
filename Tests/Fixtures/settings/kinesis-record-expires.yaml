# The shard stands until the record expires.
channels:
  containers: {product: kinesis, start: earliest, retention: 1h}
nodes:
  port: {kind: client, do: [{publish: containers}]}
  customs: {trigger: containers, kind: function, do: [{effect: permit}]}
scenarios:
  always-fails:
    faults: [{poison: customs/permit}]
    outcome: [LOST]
