# The control of restart-default: the program continues the thread with `invoke(None)`.
#| compare: effects
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    on_restart: resume
    do:
      - {do: [{effect: refund}], retry: 0}
      - {do: [{effect: mail}], retry: 0}
scenarios:
  restart-resumes:
    faults:
      - {crash: bot, before: mail}
