# The records lie in an object store, and a metadata service orders pointers to them.
# log/1 to 3 are the brokers, log/4 the object store, log/5 the metadata service.
name: objects
summary: A log whose brokers have no disks and no leader.
channels:
  orders: {kind: queue, log: {protocol: object_log}}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  kitchen: {trigger: orders, work: idempotent, do: [{effect: meal, key: order_id}]}
expect: {once: [meal]}

scenarios:
  calm: {load: 1, outcome: []}
