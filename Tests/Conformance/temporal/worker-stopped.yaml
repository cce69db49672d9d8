# The only worker is stopped in an activity for longer than its timeout.
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, do: [{effect: mail}, {effect: archive}]}
scenarios:
  worker-stopped:
    faults:
      - {pause: order, before: mail, for: 6s}
