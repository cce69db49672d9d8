# The effect is in the node before the one with the interrupt.
#| compare: effects
#| script: [rejected]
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
  interrupt-in-its-own-node:
    faults: []
