# The deadline passes between two effects of one activity, which sends no heartbeats.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {compute: pack, takes: 7s}, {effect: parcel}]
        retry: forever
        within: 4s
        on_error: {timeout: [{effect: apology}]}
scenarios:
  deadline-during-an-activity:
    faults: []
