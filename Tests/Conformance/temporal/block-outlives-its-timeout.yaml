# Both attempts at an activity take longer than their timeout.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {compute: pack, takes: 7s}, {effect: parcel}]
        retry: 1
        timeout: 4s
        on_error: {timeout: [{effect: apology}]}
scenarios:
  block-outlives-its-timeout:
    faults: []
