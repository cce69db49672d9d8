# The server is killed while the run sleeps.
#| exploratory: true
horizon: 90s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, journal: {protocol: raft, replicas: 1}, do: [{effect: mail}, {wait: 6s}, {effect: archive}]}
scenarios:
  server-killed-during-a-timer:
    faults:
      - {crash: order/journal/1, at: 3s}
