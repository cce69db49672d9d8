# The worker is killed in the arm of one signal, and the other signal arrives meanwhile.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order}, {wait: 3s}, {signal: rejected}, {wait: 3s}, {signal: approved}]}
  order:
    engine: temporal
    timeout: 4s
    do:
      - {reply: started}
      - {wait: {approved: [{effect: parcel}], rejected: [{effect: letter}]}, timeout: 12s, else: [{effect: reminder}]}
scenarios:
  signal-arm-is-replayed:
    faults:
      - {crash: order, during: letter, restart: 6s}
