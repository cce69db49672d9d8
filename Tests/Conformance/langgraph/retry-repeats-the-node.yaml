# A node with three attempts always throws.
#| compare: effects
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{effect: lookup}], retry: 0}
      - {do: [{effect: refund}, {fail: unavailable, retry: true}], retry: 2}
      - {do: [{effect: mail}], retry: 0}
scenarios:
  retry-repeats-the-node:
    faults: []
