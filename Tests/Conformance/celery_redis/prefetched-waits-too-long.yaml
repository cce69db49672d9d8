# A prefetched task waits behind another for longer than the visibility timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  prefetched-waits-too-long:
    load: {count: 2, every: 1ms}
    faults:
      - {slow: mailer, by: 6s, for: 1s}
