# Any broker takes any record, batches for a quarter of a second, stores an object and has a metadata service order it.
# No broker is special; the service is on every path. log/1 to 3 are the brokers, log/4 the store, log/5 the service.
name: on-objects
summary: A topic without a leader is always slow, and a lost broker changes little.
horizon: 10m
channels:
  orders:
    {kind: topic, key: order_id, log: {protocol: object_log}, max_deliveries: 5, dlq: true, redrive: team-shipping}
nodes:
  web: {kind: client, do: [{call: shop, timeout: 2s}]}
  shop: {do: [{publish: orders}]}
  packer: {trigger: orders, do: [{write: parcel, key: order_id}]}
workflow: {start: web, core: [shop, packer]}
expect: {once: [parcel], rides_out: 5m}

scenarios:
  calm:
    summary: The customer has an answer after 282 ms.
    load: 1
    result: done
    effects: {parcel: 1}
    outcome: []
  a-broker-dies:
    summary: The other brokers carry on. The reply takes about half a second longer, and is still in time.
    faults: [{crash: orders/log/1, at: 0s, restart: 5m}]
    result: done
    effects: {parcel: 1}
    outcome: []
  the-control-plane-is-away:
    summary: The publish waits for the metadata service. The request times out, and the parcel is still packed.
    faults: [{crash: orders/log/5, at: 0s, restart: 1m}]
    result: done
    effects: {parcel: 1}
    outcome: [ORPHAN]
