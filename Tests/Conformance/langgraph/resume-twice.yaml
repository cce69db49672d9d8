# The same answer is sent again after the thread has ended.
#| compare: effects
horizon: 30s
nodes:
  desk:
    kind: client
    do:
      - {call: bot, await: false, reliable: true}
      - {wait: 2s}
      - {signal: approved}
      - {wait: 2s}
      - {signal: approved}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{wait: approved}, {effect: refund}], retry: 0}
scenarios:
  resume-twice:
    faults: []
