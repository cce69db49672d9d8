# A paused run waits for a person.
channels:
  containers: {product: sqs}
nodes:
  port: {kind: client, do: [{send: containers}]}
  customs: {trigger: containers, engine: restate, retry: 1, do: [{effect: permit}]}
scenarios:
  always-fails:
    faults: [{poison: customs/permit}]
    outcome: [PARKED]
