# The model and the tool are in one node, and the id of the tool call is the key.
#| compare: effects
#| script: [pay, pay, done]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - {choose: {pay: [{effect: refund, key: call_id}], done: []}, loop: 3, by: call_id}
        retry: 0
scenarios:
  crash-with-model-and-tool:
    faults:
      - {crash: bot, during: refund}
