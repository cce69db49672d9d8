# The timer of the second turn keeps its deadline through a crash, so the signal is too late.
nodes:
  web: {kind: client, do: [{call: order, key: id}, {wait: 70s}, {signal: confirmed}]}
  order:
    work: durable
    do:
      - {reply: started}
      - loop: 2
        choose:
          ask: [{wait: {confirmed: [{effect: parcel}]}, timeout: 30s, else: [{effect: letter}]}]
          end: []
        weights: {ask: 1000, end: 0}
scenarios:
  crashed:
    faults: [{crash: order, at: 50s}]
    effects: {parcel: 0, letter: 2}
