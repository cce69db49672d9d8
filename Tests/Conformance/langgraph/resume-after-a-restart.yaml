# The process is killed while the thread is interrupted.
#| compare: effects
#| script: [approved, rejected]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{effect: question}], retry: 0}
      - wait:
          approved: [{do: [{effect: refund}], retry: 0}]
          rejected: [{do: [{effect: letter}], retry: 0}]
        from: outside
        takes: 6s
scenarios:
  resume-after-a-restart:
    faults:
      - {crash: bot, at: 3s}
