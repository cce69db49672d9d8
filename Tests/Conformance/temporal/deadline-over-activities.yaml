# A deadline in the workflow passes during the second of three activities.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {compute: pack, takes: 7s}, {effect: parcel}]
        within: 4s
        on_error: {timeout: [{effect: apology}]}
scenarios:
  deadline-over-activities:
    faults: []
