# One node has two interrupts, each after an effect.
#| compare: effects
#| script: [checked, approved]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - {effect: question}
          - {wait: checked, from: outside, takes: 2s}
          - {effect: report}
          - {wait: {approved: [{effect: refund}], rejected: [{effect: letter}]}, from: outside, takes: 2s}
        retry: 0
scenarios:
  interrupt-twice-in-a-node:
    faults: []
