# A node has an effect before its interrupt.
#| compare: effects
#| script: [approved]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - {do: [{effect: lookup}], retry: 0}
      - do:
          - {effect: question}
          - {wait: {approved: [{effect: refund}], rejected: [{effect: letter}]}, from: outside, takes: 2s}
        retry: 0
scenarios:
  interrupt-repeats-its-node:
    faults: []
