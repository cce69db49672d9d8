# A replicated stream still syncs only every two minutes.
channels:
  stays: {product: jetstream, log: {protocol: raft, replicas: 3}}
nodes:
  hotel: {kind: client, do: [{publish: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  one-replica:
    faults:
      - {down: cashier, at: 0s, for: 10m}
      - {crash: stays/log/1, at: 1m, disk: lose_unsynced}
      - {crash: stays/broker, at: 1m}
    outcome: []
  all-before-the-sync:
    faults:
      - {down: cashier, at: 0s, for: 10m}
      - {crash: stays/log/1, at: 1m, disk: lose_unsynced}
      - {crash: stays/log/2, at: 1m, disk: lose_unsynced}
      - {crash: stays/log/3, at: 1m, disk: lose_unsynced}
      - {crash: stays/broker, at: 1m}
    outcome: [LOST]
  all-after-the-sync:
    faults:
      - {down: cashier, at: 0s, for: 10m}
      - {crash: stays/log/1, at: 3m, disk: lose_unsynced}
      - {crash: stays/log/2, at: 3m, disk: lose_unsynced}
      - {crash: stays/log/3, at: 3m, disk: lose_unsynced}
      - {crash: stays/broker, at: 3m}
    outcome: []
