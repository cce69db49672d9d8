# Without retries, the process is killed in the second step before its effect.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, do: [{effect: mail}, {effect: archive}]}
scenarios:
  crash-uses-no-attempt:
    faults:
      - {crash: order, before: archive}
