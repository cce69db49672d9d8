# The only worker is killed in an activity and stays away for several timeouts. Two attempts are allowed.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 1, do: [{effect: mail}, {effect: archive}]}
scenarios:
  absence-uses-no-attempt:
    faults:
      - {crash: order, before: archive, restart: 12s}
