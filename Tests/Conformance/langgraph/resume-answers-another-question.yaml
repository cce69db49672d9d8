# After the approval of one tool, the model picks another with its own interrupt. The person would reject that one.
#| compare: effects
#| script: [pay, approved, swap, rejected, swap]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - choose:
              pay: [{wait: {approved: [{effect: refund}], rejected: []}, from: outside, takes: 2s}]
              swap: [{wait: {approved: [{effect: parcel}], rejected: []}, from: outside, takes: 2s}]
        retry: 0
scenarios:
  resume-answers-another-question:
    faults: []
