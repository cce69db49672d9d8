# The key of a reliable start is the workflow id, which is free again when its run has ended.
channels: {orders: queue}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  starter: {trigger: orders, do: [{call: order, key: order_id, await: false, reliable: true}]}
  order: {engine: temporal, do: [{wait: 5s}, {effect: mail}]}
scenarios:
  again-while-open:
    faults: [{duplicate: orders}]
    outcome: []
  again-after-the-end:
    faults: [{drop: starter -> orders}]
    outcome: [DUP]
  result-lost-in-a-crash:
    faults: [{crash: order, after: work}]
    outcome: []
