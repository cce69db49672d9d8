# A node with two attempts throws after its interrupt. A person who is asked again would reject.
#| compare: effects
#| script: [approved, rejected]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - {effect: question}
          - {wait: {approved: [{effect: refund}], rejected: [{effect: letter}]}, from: outside, takes: 2s}
          - {fail: unavailable, retry: true}
        retry: 1
scenarios:
  retry-after-the-resume:
    faults: []
