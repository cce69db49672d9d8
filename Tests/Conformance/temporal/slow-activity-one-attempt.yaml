# With one attempt, an activity times out and then has its effect.
#| exploratory: true
horizon: 60s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: temporal, timeout: 2s, retry: 0, do: [{effect: mail}, {effect: archive}]}
scenarios:
  slow-activity-one-attempt:
    faults:
      - {slow: order, by: 5s, for: 1s}
