# Only the first of two interrupts gets an answer.
#| compare: effects
horizon: 8s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}, {wait: 2s}, {signal: approved}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{wait: approved}, {effect: refund}], retry: 0}
      - {do: [{effect: question}, {wait: approved}, {effect: letter}], retry: 0}
scenarios:
  interrupt-is-never-resumed:
    faults: []
