# The worker is stopped in an activity for less than its timeout.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 10s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  stopped-within-the-timeout:
    faults:
      - {pause: order, before: mail, for: 3s}
