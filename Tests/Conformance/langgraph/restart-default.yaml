# The process is killed between two nodes. It restarts with its checkpointer, and invokes nothing.
#| compare: effects
#| real: {defaults: [on_restart]}
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    on_restart: abandon
    do:
      - {do: [{effect: refund}], retry: 0}
      - {do: [{effect: mail}], retry: 0}
scenarios:
  restart-default:
    faults:
      - {crash: bot, before: mail}
