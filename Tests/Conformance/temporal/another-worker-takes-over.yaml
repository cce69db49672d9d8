# One of two workers is killed and never returns.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, instances: 2, do: [{effect: mail}, {effect: archive}]}
scenarios:
  another-worker-takes-over:
    faults:
      - {crash: order/1, before: mail, restart: never}
