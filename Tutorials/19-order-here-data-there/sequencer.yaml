# The log has a sequencer that only counts. The app server that got a position writes the record there itself.
# log/1 to 3 are the storage servers, log/4 and 5 the sequencers, log/6 and 7 the app servers, log/8 the layout store.
name: sequencer
summary: A log whose orderer never sees a record.
channels:
  orders: {kind: queue, log: {protocol: sequenced_log}}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  kitchen: {trigger: orders, work: idempotent, do: [{effect: meal, key: order_id}]}
expect: {once: [meal]}

scenarios:
  calm: {load: 1, outcome: []}
  a-hole-and-a-reader:
    faults: [{crash: orders/log/6, at: 13ms, restart: never}, {crash: orders/broker, at: 1s, restart: 1s}]
    outcome: []
