title: "The client is the leader: BookKeeper's fencing"
summary: Storage that holds no elections, and still never accepts two writers.
about: [bookkeeper, pulsar, ledger, bookie, fencing, zombie, recovery, ensemble]
minutes: 12
needs: [one-log-many-copies]
design: writer-leads.yaml
steps:
  - say: |
      A metadata store chooses the writer, `w1`. It numbers the records of a
      ledger and sends each to three bookies. Two acknowledgements are enough.
      Bookies only store: they hold no election, and never talk to each other.

      The bookies of a ledger are its ensemble. What does the writer do when one
      of them crashes?
    task: Crash `b1` with <faultMenu> <crash>, and go on with <nextNotable>.
    view: log
    begin: [run calm, go start, select orders/log/b1, show log]
    goal: struck(crash, orders/log/1) and log(orders, 'b4 L1') >= 1
    ask: Which bookie takes its place?
    choices:
      - wrong: "`b2`"
        because: "`b2` belonged to the ledger from the start."
      - right: "`b4`"
      - wrong: none
        because: The ledger needs three bookies, so the writer picks a spare one.
    answer: [b4, bookie 4, "4", orders/log/4]
    hints:
      - Crash it at the very start of the run.
      - The selected machine is in brackets, and <faultMenu> lists its faults.
      - Press <faultMenu> <crash>, then <tip>. The metadata store replaces `b1` by `b4`.
    solution: ["fault {crash: orders/log/1}", go end]
    done: >-
      No vote, no leader among the bookies. The writer noted in the metadata store that b4 belongs to the ledger
      from here on, and continued. It had two acknowledgements all along, so `shop` noticed nothing.
  - say: |
      So everything depends on the writer, and the writer is only a library in a
      broker. Now `w1` crashes while the order is in flight.

      Then `w2` takes over. It fences ledger 1, reads its entries,
      records where it ends, and opens a new one.
    task: Crash `w1` with <faultMenu> <crash>, and follow the recovery with <nextNotable>.
    view: log
    begin: [run calm, go start, select orders, step 14]
    goal: struck(crash, orders/log/5) and log(orders, 'w2 writer') >= 1
    ask: Which ledger takes the new records of `w2`?
    choices:
      - wrong: ledger 1
        because: "Ledger 1 is fenced and closed. Recovery only writes back what it finds there."
      - right: ledger 2
    answer: [L2, ledger 2, ledger L2, "2"]
    hints:
      - "`w1` is selected already, and <faultMenu> lists its faults."
      - <nextNotable> stops at the fence, at the write-back, and at the next ledger.
      - Press <faultMenu> <crash>, then <tip>. The first row names the writer and its ledger.
    solution: ["fault {crash: orders/log/5}", go end]
    done: >-
      `w2` found `shop-1`, which might have been acknowledged. So it wrote it back to an ack quorum, and closed
      ledger 1 there. The bookies never had to agree on a leader.
  - say: |
      The dangerous case: `w1` is not dead. It hangs for three seconds, and then
      resumes. It still believes that it owns ledger 1, and has an order to write.

      It is not told that it was replaced. So what stops it?
    task: Go on with <nextNotable>, and see what becomes of `w1`.
    view: log
    begin: [run the-writer-hangs, go start, select orders, "until struck(pause, orders/log/5) = 1"]
    goal: log(orders, 'w1 retired') >= 1
    ask: How many bookies accept the order that `w1` sends after it woke up?
    choices:
      - right: none
      - wrong: one bookie
        because: All three bookies have fenced ledger 1.
      - wrong: all three
        because: "`w2` fenced them while `w1` hung."
    answer: ["0", none, zero, "no", nobody, no bookie]
    hints:
      - Ledger 1 is the one that `w1` writes to.
      - Watch the replies of the bookies after `w1` resumes.
      - "Press <tip>. All three bookies reply `refused: fenced`."
    solution: [go end]
    done: >-
      Each bookie rejected the write on its own, without any coordination. After the first rejection, `w1` gives
      up permanently. `w2` wrote the order long ago.
  - say: |
      How much of this fence is needed? The new writer fences two of three
      bookies, and then reads what the ledger holds. These reads fence a bookie as
      well. In releases up to 4.13 they did not, and it looked harmless.

      Turn that off (`recovery_reads_fence`), and let the log bench try every
      interleaving with two writers and one record.
    task: Run the search, and read its run. <restoreRule> runs it again with the rule.
    view: log
    bench:
      protocol: bookkeeper
      set: {bookies: 3}
      weaken: {recovery_reads_fence: off}
      clients: 2
      appends: 1
      reads: 0
    goal: bench(B-I1)
    ask: Which bookie tells `w2` that it lacks entry 0, and then stores it for `w1`?
    choices:
      - wrong: "`b1`"
        because: "`b1` stored `[a]` before it was fenced."
      - wrong: "`b2`"
        because: "`b2` is fenced, and never stores `[a]`."
      - right: "`b3`"
    answer: [b3, bookie 3, "3"]
    hints:
      - Run the search, and read `Why the invariant is broken`.
      - Look for the bookie that answers `without fencing ledger 1`.
      - "`b3` replies `no entry 0`, and then stores `[a]`, because it is not fenced."
    solution: [bench]
    done: >-
      `w1` acknowledges `[a]`, and `w2` closes the ledger as empty, on a stale answer. <restoreRule> runs it again
      with the rule: the read fences `b3`, which refuses `[a]`, and `w1` gives up.
aha: A storage node does not need to know the leader. It only has to reject a fenced writer.
read:
  - {explain: fencing}
  - {explain: zombie}
  - {explain: B-I1}
  - source: "Apache BookKeeper documentation: The BookKeeper protocol"
    for: "ledgers, ensembles, fencing and recovery"
