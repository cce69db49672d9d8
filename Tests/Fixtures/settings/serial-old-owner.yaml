# The old owner of a key writes last.
expect: {ordered: [{repairs: case_id}]}
channels:
  repairs: {product: sqs_fifo, key: case_id}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, instances: 2, serial: case_id, do: [{write: refund}]}
scenarios:
  one-hangs-for-2m:
    load: {count: 2, every: 5ms, same: [case_id]}
    faults: [{pause: insurer/1, before: refund, for: 2m}]
    outcome: [DUP, OOO]
