# The server is killed and is back while a step waits for a service.
#| exploratory: true
horizon: 90s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order: {engine: dbos, timeout: 40s, journal: {protocol: raft, replicas: 1}, do: [{call: bank}, {effect: archive}]}
  bank: {latency: 15s, concurrency: 10, do: [{effect: charge}]}
scenarios:
  server-killed-during-a-step:
    faults:
      - {crash: order/journal/1, at: 3s}
