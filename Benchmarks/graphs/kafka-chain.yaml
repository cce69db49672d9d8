# Eight services on Kafka that state no setting of their clients.
channels:
  t1: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t2: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t3: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t4: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t5: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t6: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t7: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
  t8: {product: kafka, start: earliest, log: {protocol: ideal}, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{publish: t1}]}
  s1: {trigger: t1, do: [{effect: e1, key: order_id}, {publish: t2}]}
  s2: {trigger: t2, do: [{effect: e2, key: order_id}, {publish: t3}]}
  s3: {trigger: t3, do: [{effect: e3, key: order_id}, {publish: t4}]}
  s4: {trigger: t4, do: [{effect: e4, key: order_id}, {publish: t5}]}
  s5: {trigger: t5, do: [{effect: e5, key: order_id}, {publish: t6}]}
  s6: {trigger: t6, do: [{effect: e6, key: order_id}, {publish: t7}]}
  s7: {trigger: t7, do: [{effect: e7, key: order_id}, {publish: t8}]}
  s8: {trigger: t8, do: [{effect: e8, key: order_id}]}
expect: {once: [e1, e8]}
