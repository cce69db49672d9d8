# The model is called in the node that has the interrupt, and changes its mind after the approval.
#| compare: effects
#| script: [pay, approved, swap]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - choose:
              pay: [{wait: approved, from: outside, takes: 2s}, {effect: refund}]
              swap: [{effect: parcel}]
        retry: 0
scenarios:
  resume-asks-the-model-again:
    faults: []
