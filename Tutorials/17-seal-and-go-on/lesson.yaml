title: "Seal and go on: virtual consensus in Delos"
summary: Do not repair a log. Seal it, record where it ends, and start the next one.
about: [delos, virtual consensus, loglet, seal, sequencer, metastore, reconfiguration]
minutes: 12
needs: [one-log-many-copies, the-client-is-the-leader]
design: chain.yaml
steps:
  - say: |
      One server, `S1`, hands out the positions in this log, and three servers
      store. There is no election at all. If `S1` crashes, this loglet
      will never take another record.

      So the log that `shop` sees is a chain of loglets. So far it has only
      loglet 1. One order is done, two will come.
    task: Crash `S1` with <faultMenu> <crash>, and follow the seal and the new loglet with <nextNotable>.
    view: log
    begin: [run three-orders, go start, select orders, show log, step 30]
    goal: struck(crash, orders/log/1) and log(orders, 'L2') >= 1
    ask: How many positions are missing between the end of loglet 1 and the start of loglet 2?
    choices:
      - right: none
      - wrong: one position
        because: Loglet 1 ends at position 2, and loglet 2 begins at 3.
      - wrong: two positions
        because: Positions 1 and 2 are not missing. They are in loglet 1.
    answer: ["0", none, zero, "no", nothing]
    hints:
      - "`S1` is selected already, and <faultMenu> lists its faults."
      - <nextNotable> stops at the seal, at the tail, and where the MetaStore adds a loglet.
      - Press <faultMenu> <crash>, then <tip>. In the row `chain`, loglet 1 ends at 2, and loglet 2 starts at 3.
    solution: ["fault {crash: orders/log/1}", go end]
    done: >-
      `S1` was back after a second and did not resume loglet 1. The next append got no reply, so the loglet was
      sealed, its tail was read, and the chain got loglet 2. To `shop` it is one log without a gap.
  - say: |
      The MetaStore keeps the chain. It is down for 30 s, and two orders come.
    task: Go to the end of the run with <tip>.
    view: log
    guess: true
    begin: [run the-register-is-away, go start, select orders]
    goal: struck(crash, orders/log/4) and ended
    ask_first: true
    ask: How many orders are confirmed while the MetaStore is down?
    choices:
      - wrong: none
        because: The MetaStore is needed only when a loglet ends, and none does here.
      - right: both orders
    answer: ["2", two, both, both orders, all]
    hints:
      - Does an append need the MetaStore?
      - <nextNotable> stops at each commit. Watch the lane `meta`.
      - Press <tip>. `shop-2` is sent at 2 s, `shop-3` at 4 s, and the MetaStore is back at 31 s.
    solution: [go end]
    done: >-
      Records never pass through it. It is used only when a loglet ends, so that two servers cannot add different
      ones. Small, critical and rarely used state is a good fit for consensus.
  - say: |
      The critical moment is the change from one loglet to the next. There are
      three steps: seal it, so that it accepts no more records; read its tail,
      the position where it ends; write that into the chain.

      Does their order matter? Try reading the tail first and sealing afterwards.
      One server is enough to see what happens.
    task: Run the search, and read its run. <restoreRule> runs it again with the rule.
    view: log
    bench:
      protocol: virtual_log
      set: {placement: disaggregated, log_servers: 1}
      weaken: {order_of_seal_and_tail: tail_then_seal}
      clients: 2
      reconfigurations: 1
      appends: 1
      reads: 0
    goal: bench(D-I3)
    ask: "`S1` commits `[a]` in loglet 1. How many of its records does the chain keep?"
    choices:
      - wrong: one record
        because: The tail was read before the record arrived, so the chain ends loglet 1 too early.
      - right: none
    answer: ["0", none, zero, "no", nothing]
    hints:
      - Run the search, and read `Why the invariant is broken`.
      - Look at where `A1` proposes to end loglet 1.
      - At step 9, `A1` proposes to end loglet 1 as empty, although `[a]` is committed.
    solution: [bench]
    done: >-
      The tail was correct when it was read, and stale when it was recorded. Only a sealed log has a final tail.
      <restoreRule> runs it again with the seal first: loglet 1 ends at position 1, and keeps `[a]`.
  - say: |
      The loglets of a chain need not be of one kind. Delos started on
      ZooKeeper, and moved to its own native loglet while it was running.

      Here the log runs alone, and loglet 1 is a whole Raft cluster.
    task: Swap to a native loglet with <inputMenu>, then append with <inputMenu>. Press <tip> after each.
    log: {protocol: virtual_log, set: {loglet: raft}}
    view: log
    begin: [go end]
    goal: chain = 'raft native' and committed(virtual_log) >= 1
    hints:
      - "A swap has the same three steps: seal, check the tail, add a loglet."
      - The row `chain` names the kind of each loglet, and its positions.
      - Press <inputMenu>, choose the swap to a native loglet, and <tip>. Then <inputMenu>, append, and <tip>.
    solution: [input swap to a native, go end, input append, go end]
    done: >-
      The old records stay in Raft, and the new one is in the native loglet. Nothing was copied, and the client
      sees one log.
aha: Do not teach a log to survive everything. Teach it to stop, and start the next one.
read:
  - {explain: seal}
  - {explain: D-I3}
  - source: "Mahesh Balakrishnan and others, Virtual Consensus in Delos, OSDI 2020"
    for: "the chain, loglets and the MetaStore"
