# The process is killed in the node that was resumed. A person who is asked again would reject.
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
        retry: 0
scenarios:
  crash-after-the-resume:
    faults:
      - {crash: bot, during: refund}
