# One of two executors is killed and returns later.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  own-executor-recovers:
    faults:
      - {crash: order/1, before: mail, restart: 6s}
