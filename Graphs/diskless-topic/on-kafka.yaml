# The partition's leader takes every record and answers within milliseconds. When it dies, nobody may take its place
# until the controller has missed it for a whole session. log/1 to 3 are the brokers, log/4 the controller.
name: on-kafka
summary: A topic with a leader is quick, until the leader dies.
horizon: 10m
channels:
  orders: {kind: topic, key: order_id, log: {protocol: kafka}, max_deliveries: 5, dlq: true, redrive: team-shipping}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 2s}]}
  shop: {do: [{publish: orders}]}
  packer: {trigger: orders, do: [{write: parcel, key: order_id}]}
workflow: {start: web, core: [shop, packer]}
expect: {once: [parcel]}

scenarios:
  calm: {summary: The customer has an answer after 28 ms., load: 1, outcome: []}
  a-broker-dies:
    summary: It led the partition. The customer is told that the order failed, and gets a parcel all the same.
    faults: [{crash: orders/log/1, at: 0s, restart: 5m}]
    outcome: [ORPHAN]
  the-control-plane-is-away:
    summary: The controller takes no part in an append, so nobody notices.
    faults: [{crash: orders/log/4, at: 0s, restart: 1m}]
    outcome: []
