# The model and the tool are two nodes, and the id of the tool call is the key.
#| compare: effects
#| script: [pay, pay, done]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - choose:
          pay: [{do: [{effect: lookup}, {effect: refund, key: call_id}], retry: 0}]
          done: []
        loop: 3
        by: call_id
scenarios:
  crash-in-the-tool-node:
    faults:
      - {crash: bot, during: refund}
