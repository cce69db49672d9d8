# A sender that restarts is a new session.
channels:
  grades: {product: kafka}
nodes:
  school: {kind: client, do: [{call: flow, await: false, reliable: true}]}
  flow: {engine: temporal, do: [{publish: grades}]}
  office: {trigger: grades, work: idempotent, do: [{effect: certificate}]}
scenarios:
  dies:
    faults: [{crash: flow, during: grades}]
    outcome: [DUP]
  dies-for-long:
    faults: [{crash: flow, during: grades, restart: 10m}]
    outcome: [DUP]
  broker-restarts-too:
    faults: [{crash: flow, during: grades, restart: 10m}, {crash: grades/broker, at: 8m}]
    outcome: [DUP]
