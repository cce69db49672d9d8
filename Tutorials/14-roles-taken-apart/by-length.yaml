# Old copies that nobody confirmed against one record that was: when the compute dies, whose log does the next one go on
# from? `lsn_only` says the longest.
name: by-length
summary: A log that believes its longest copy.
channels:
  orders:
    kind: queue
    log: {protocol: multipaxos, weaken: {donor_rule: lsn_only}}
nodes:
  shop: {kind: client, do: [{send: orders}]}
  kitchen: {trigger: orders, latency: 5s, work: idempotent, do: [{effect: meal, key: order_id}]}
expect: {once: [meal]}

# log/1 to 3 are the safekeepers A, B and C; log/4 is the compute.
scenarios:
  two-power-cuts:
    load: {count: 2, every: 5s}
    faults:
      # At first the compute reaches A alone. It tries the first order there, twice, and confirms nothing.
      - {partition: [orders/log/4, orders/log/2], at: 0s, for: 500ms}
      - {partition: [orders/log/4, orders/log/3], at: 0s, for: 500ms}
      # The power fails. The next compute reaches B and C, and there the second order is confirmed.
      - {crash: shop, at: 500ms}
      - {crash: orders/broker, at: 500ms}
      - {crash: orders/log/4, at: 500ms}
      - {partition: [orders/log/4, orders/log/1], at: 500ms, for: 4600ms}
      # It fails once more, and the one after that reaches A and B.
      - {crash: orders/log/4, at: 5017ms}
      - {crash: orders/broker, at: 5017ms}
      - {crash: kitchen, at: 5017ms}
      - {partition: [orders/log/4, orders/log/3], at: 5017ms, for: 2s}
    outcome: [LOST]
