# A file for 0.2.0 names three replicas. Its faults strike the only one.
channels:
  stays: {product: jetstream}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  power-failure:
    faults:
      - {down: cashier, at: 0s, for: 10m}
      - {crash: stays/log/1, at: 1m, disk: lose_unsynced}
      - {crash: stays/log/2, at: 1m, disk: lose_unsynced}
      - {crash: stays/log/3, at: 1m, disk: lose_unsynced}
      - {crash: stays/broker, at: 1m}
    outcome: [LOST]
