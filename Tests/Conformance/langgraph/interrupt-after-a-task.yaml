# The effect before the interrupt is a task.
#| compare: effects
#| script: [approved]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - {effect: question, recorded: true}
          - {wait: {approved: [{effect: refund}], rejected: [{effect: letter}]}, from: outside, takes: 2s}
        retry: 0
scenarios:
  interrupt-after-a-task:
    faults: []
