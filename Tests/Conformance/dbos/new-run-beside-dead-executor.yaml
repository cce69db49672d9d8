# One of two executors is killed for good while it is idle. A later run goes to the other.
#| exploratory: true
horizon: 20s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  new-run-beside-dead-executor:
    load: {count: 2, every: 6s}
    faults:
      - {crash: order/1, at: 3s, restart: never}
