# Work of forty minutes is taken away after thirty.
horizon: 3h
channels:
  repairs: {product: rabbitmq}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, latency: 40m, instances: 2, do: [{effect: refund}]}
scenarios:
  calm:
    faults: []
    outcome: [DUP, STUCK]
