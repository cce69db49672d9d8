# A busy survivor costs no delivery.
channels:
  repairs: {kind: queue, max_deliveries: 1}
nodes:
  garage: {kind: client, do: [{send: repairs}]}
  insurer: {trigger: repairs, instances: 3, latency: 20s, do: [{effect: refund}]}
scenarios:
  two-off:
    load: {count: 8, every: 1ms}
    faults: [{down: insurer/1, for: 1h}, {crash: insurer/2, at: 0s, restart: never}]
    outcome: []
