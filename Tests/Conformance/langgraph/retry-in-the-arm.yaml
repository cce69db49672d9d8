# A node with two attempts throws if the answer is no. A person who is asked again would approve.
#| compare: effects
#| script: [rejected, approved]
horizon: 30s
nodes:
  desk: {kind: client, do: [{call: bot, await: false, reliable: true}]}
  bot:
    kind: agent
    engine: langgraph
    do:
      - do:
          - wait:
              approved: [{effect: refund}]
              rejected: [{effect: letter}, {fail: unavailable, retry: true}]
            from: outside
            takes: 2s
        retry: 1
scenarios:
  retry-in-the-arm:
    faults: []
