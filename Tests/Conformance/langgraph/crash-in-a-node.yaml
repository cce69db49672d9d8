# The process is killed between two effects of a node without retries.
#| compare: effects
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{effect: lookup}], retry: 0}
      - {do: [{effect: refund}, {effect: mail}], retry: 0}
scenarios:
  crash-in-a-node:
    faults:
      - {crash: bot, before: mail}
