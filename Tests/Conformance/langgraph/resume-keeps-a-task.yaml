# The model is called in a task of the node that has the interrupt.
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
            recorded: true
        retry: 0
scenarios:
  resume-keeps-a-task:
    faults: []
