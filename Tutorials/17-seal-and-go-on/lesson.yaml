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
    task: Crash `S1` now, and follow the seal and the new loglet with <nextNotable>.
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
      - <faultMenu>, then crash, then <tip> and <focusLog>. Loglet 1 has positions 1 to 2, and loglet 2 is open from 3.
    solution: ["fault {crash: orders/log/1}", go end]
    done: >-
      `S1` was back after a second and did not resume loglet 1. The next append got no reply, so the loglet was
      sealed, its tail was read, and the chain got loglet 2. To `shop` it is one log without a gap.
  - say: |
      Something has to remember the chain, and it must never be wrong: if two
      servers added two different loglets, there would be two logs. That is the
      MetaStore, a register of one line that survives crashes by itself.

      It sounds like the thing that must never be down. Here it is down from 1 s
      to 31 s. Two orders come in that time.
    task: Make a guess, then go to the end of the run and count.
    view: log
    guess: true
    begin: [run the-register-is-away, go start, select orders]
    goal: struck(crash, orders/log/4) and ended
    ask: How many orders are confirmed while the MetaStore is down?
    choices:
      - wrong: none
        because: The MetaStore is needed only when a loglet ends, and none does here.
      - wrong: one order
        because: Both `shop-2` and `shop-3` are confirmed before 31 s.
      - right: both orders
    answer: ["2", two, both, both orders, all]
    hints:
      - <focusEvents> tells when each order was sent, and when the MetaStore came back.
      - "Press <tip> and <focusEvents>. The MetaStore is `orders/log/4`."
      - Press <tip>. `shop-2` is sent at 2 s, `shop-3` at 4 s, and the MetaStore is back at 31 s.
    solution: [go end]
    done: >-
      Records never pass through it. It is used only when a loglet ends, and then it must be right. Small,
      critical and rarely used state is a good fit for consensus.
  - say: |
      The critical moment is the change from one loglet to the next. There are
      three steps: seal it, so that it accepts no more records; read its tail,
      the position where it ends; write that into the chain.

      Does their order matter? Try reading the tail first and sealing afterwards.
      One server is enough to see what happens.
    task: Run the search, and find the record that the new chain loses.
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
    ask: "`L1` has confirmed one record. How many records does the new chain keep of `L1`?"
    choices:
      - wrong: one record
        because: The tail was read before the record arrived, so the chain ends `L1` too early.
      - right: none
    answer: ["0", none, zero, "no", nothing]
    hints:
      - The search belongs to this step; the lesson offers to run it.
      - "The last lines show the new chain: `L1`, from where to where?"
      - The record is confirmed at step 5, after the request for the tail and before its reply. The chain
        says that loglet 1 is closed empty.
    solution: [bench]
    done: >-
      The tail was correct when it was read, and stale when it was recorded. Seal first: only a sealed log has a
      final tail.
  - say: |
      A loglet may be simple, because it only has to work until something breaks.
      After that it has to do one thing, which is to stay sealed.

      It may also be something big. Put the Raft of lesson 13 into the chain:
      `loglet: raft` beside `protocol: virtual_log`.
    task: Change the loglet to `raft` in the design, and run an order to its end.
    view: log
    edit: chain-of-raft.yaml
    goal: log(orders, 'Raft leader') >= 1 and times(meal) >= 1
    hints:
      - Apply the edit first. The run then starts over.
      - Go on until `kitchen` has made a meal, and look at the roles of the servers.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      `shop` and `kitchen` notice nothing. In a running system this change is one more link in the
      chain, from an old kind of log to a new one, without a day of migration.
aha: Do not teach a log to survive everything. Teach it to stop, and start the next one.
read:
  - {explain: seal}
  - {explain: D-I3}
  - source: "Mahesh Balakrishnan and others, Virtual Consensus in Delos, OSDI 2020"
    for: "the chain, loglets and the MetaStore"
