# The worker is killed between two effects of one activity.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - {effect: reserve}
      - {do: [{effect: invoice}, {effect: parcel}], retry: forever, timeout: 4s}
scenarios:
  block-repeats-from-the-top:
    faults:
      - {crash: order, before: parcel}
