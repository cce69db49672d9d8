# The worker is stopped between an effect and its report, for longer than the timeout.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  stopped-after-the-effect:
    faults:
      - {pause: order, during: mail, for: 6s}
