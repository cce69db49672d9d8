# One node has the whole tool loop, with the model in a task and an interrupt before each tool.
#| compare: effects
#| script: [pay, approved, pay, approved]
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
              done: []
            loop: 2
            by: call_id
            recorded: true
        retry: 0
scenarios:
  resume-repeats-earlier-tools:
    faults: []
