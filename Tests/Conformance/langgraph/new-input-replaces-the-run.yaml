# A second message arrives while the thread is interrupted. Each sender approves 8s after its message.
#| compare: effects
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}, {wait: 8s}, {signal: approved}]}
  bot:
    kind: agent
    engine: langgraph
    serial: {by: thread_id, busy: replace}
    do:
      - {do: [{effect: question}], retry: 0}
      - {do: [{wait: approved}, {effect: refund}], retry: 0}
scenarios:
  new-input-replaces-the-run:
    load: {count: 2, every: 4s, same: [thread_id]}
    faults: []
