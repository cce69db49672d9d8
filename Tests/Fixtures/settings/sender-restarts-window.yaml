# A sender that restarts is still within the window.
channels:
  stays: {product: sqs_fifo}
nodes:
  hotel: {kind: client, do: [{call: flow, await: false, reliable: true}]}
  flow: {engine: temporal, do: [{send: stays}]}
  cashier: {trigger: stays, work: idempotent, do: [{effect: bill}]}
scenarios:
  dies:
    faults: [{crash: flow, during: stays}]
    outcome: []
  dies-for-long:
    faults: [{crash: flow, during: stays, restart: 10m}]
    outcome: [DUP]
  broker-restarts-too:
    faults: [{crash: flow, during: stays, restart: 10m}, {crash: stays/broker, at: 8m}]
    outcome: [DUP]
