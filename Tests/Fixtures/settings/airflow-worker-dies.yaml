# A task whose worker dies has used its only attempt.
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: airflow, do: [{effect: mail}, {effect: archive}]}
scenarios:
  dies:
    faults: [{crash: order, during: mail}]
    outcome: [SAGA]
