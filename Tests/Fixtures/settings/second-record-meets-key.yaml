# A business key outlives the id of a record.
channels:
  repairs: {product: servicebus}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, do: [{effect: refund, key: case_id}]}
scenarios:
  confirmation-lost:
    faults: [{drop: repairs -> garage}]
    outcome: []
