# One of two executors is killed and never returns.
horizon: 20s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  no-takeover:
    faults:
      - {crash: order/1, before: mail, restart: never}
