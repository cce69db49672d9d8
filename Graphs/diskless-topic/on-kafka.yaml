# The partition's leader takes every record and replies within milliseconds. When it crashes, there is no new leader
# until its session with the controller times out. log/1 to 3 are the brokers, log/4 the controller.
name: on-kafka
summary: A topic with a leader is quick, until the leader crashes.
horizon: 10m
channels:
  orders: {kind: topic, key: order_id, log: {protocol: kafka}, max_deliveries: 5, dlq: true, redrive: team-shipping}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 2s}]}
  shop: {do: [{publish: orders}]}
  packer: {trigger: orders, do: [{write: parcel, key: order_id}]}
workflow: {start: web, core: [shop, packer]}
expect: {once: [parcel], rides_out: 5m}

scenarios:
  calm:
    summary: The customer has an answer after 28 ms.
    load: 1
    result: done
    effects: {parcel: 1}
    outcome: []
  a-broker-dies:
    summary: The partition's leader is lost. The customer's request times out, and the parcel is still packed.
    faults: [{crash: orders/log/1, at: 0s, restart: 5m}]
    result: done
    effects: {parcel: 1}
    outcome: [ORPHAN]
  the-control-plane-is-away:
    summary: The controller takes no part in an append, so clients notice nothing.
    faults: [{crash: orders/log/4, at: 0s, restart: 1m}]
    result: done
    effects: {parcel: 1}
    outcome: []
