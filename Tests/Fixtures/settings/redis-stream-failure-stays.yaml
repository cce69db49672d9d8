# A failed entry stays pending.
channels:
  grades: {product: redis_stream, start: earliest}
nodes:
  school: {kind: client, do: [{publish: grades}]}
  office: {trigger: grades, do: [{effect: certificate}]}
scenarios:
  always-fails:
    faults: [{poison: office/certificate}]
    outcome: [STUCK]
