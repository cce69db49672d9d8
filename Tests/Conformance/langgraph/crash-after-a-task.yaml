# The process is killed in a node, after one of its tasks has ended.
#| compare: effects
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{effect: refund, recorded: true}, {compute: draft, takes: 2s}, {effect: mail}], retry: 0}
scenarios:
  crash-after-a-task:
    faults:
      - {crash: bot, before: mail}
