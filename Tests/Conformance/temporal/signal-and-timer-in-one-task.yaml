# The timeout and then the signal come while the worker is away.
#| compare: effects
#| limit: {model: [reminder=1], because: the Python SDK delivers the signals of a workflow task before its timers}
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 17s}, {signal: approved}]}
  order:
    engine: temporal
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-and-timer-in-one-task:
    faults:
      - {crash: order, at: 3s, restart: 18s}
