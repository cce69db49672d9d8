# The worker is killed in an activity, and is back after the deadline.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {effect: parcel}]
        retry: forever
        timeout: 3s
        within: 8s
        on_error: {timeout: [{effect: apology}]}
scenarios:
  deadline-without-a-worker:
    faults:
      - {crash: order, before: parcel, restart: 12s}
