title: "Roles taken apart: MultiPaxos without a leader disk"
summary: The node that orders the log need not store it, and can crash without losing anything.
about: [paxos, multipaxos, proposer, acceptor, learner, term, failover, disaggregation]
minutes: 12
needs: [one-log-many-copies]
design: roles-apart.yaml
steps:
  - say: |
      In the last lesson one machine led, stored and voted. Here each role has its
      own machine. A `compute` orders the records and stores nothing durably.
      Three safekeepers, `A`, `B` and `C`, store and vote. A `pageserver` reads
      what is committed.

      So what is lost when the leader crashes? Its machine held no copy that
      counts.
    task: Crash the compute while the order is on its way, and go on with <nextNotable>.
    view: log
    begin: [run calm, go start, select orders, show log]
    goal: struck(crash, orders/log/4) >= 1 and log(orders, 'proposer t3') >= 1
    ask: Two elections follow, one for recovery and one to serve. What is the final leader's ballot?
    choices:
      - wrong: ballot 1
        because: That was the ballot of the compute that crashed.
      - wrong: ballot 2
        because: That ballot only recovered the log. One more election follows.
      - right: ballot 3
    answer: ["3", "ballot 3", "term 3", "t3", "third"]
    hints:
      - Go a few steps on, until a safekeeper has `shop-1`. The compute is selected already.
      - <faultMenu> lists its faults. Then <nextNotable> stops at each promise and each ballot.
      - <stepForward> 8 times, <faultMenu>, then crash, then <tip>. It is ballot 3.
    solution: [step 8, "fault {crash: orders/log/4}", go end]
    done: >-
      A new compute started with empty memory, won a higher ballot with the promises of the safekeepers, and
      continued from their logs. A leader is a process, and a process can be replaced.
  - say: |
      A failure detector can only guess. What if the first compute was only slow,
      and now two of them believe that they lead?

      The safekeepers decide. One that has promised ballot 2 rejects all records
      of ballot 1. Turn this rule off (`reject_old_term_append`), and let the log
      bench try every interleaving with two computes.
    task: Run the search, and read how the old compute confirms a record.
    view: log
    bench: {protocol: multipaxos, weaken: {reject_old_term_append: off}, elections: 1, appends: 1, reads: 0}
    goal: bench(S-1)
    ask: Which safekeeper votes for compute 2, and then stores a record of compute 1?
    choices:
      - wrong: safekeeper A
        because: Look for the one that receives an `AppendRequest t1` after its vote.
      - right: safekeeper B
      - wrong: safekeeper C
        because: Look at who votes at step 11.
    answer: [B, safekeeper B]
    hints:
      - The search belongs to this step; the lesson offers to run it.
      - Look for the votes for compute 2, and then for an `AppendRequest t1` after them.
      - B votes at step 11 and takes the old record at step 14.
    solution: [bench]
    done: >-
      Compute 1 acknowledges the record to its client, while compute 2 starts from a log without that record.
      With the rule there may be as many computes as you like. Only the highest ballot gets anything confirmed.
  - say: |
      A new compute has to choose which log to continue from. Here is a hard case.

      `A` has `shop-1` twice, once for each try. Neither was ever confirmed. `B`
      and `C` have one record, `shop-2`, and `shop` was told that it is safe. Now
      the power fails. The next compute will reach `A` and `B`, not `C`.

      This design has one rule weakened: the longest log wins.
    task: Go to the end of the run, and see which log won.
    view: log
    begin: [design by-length.yaml, run two-power-cuts, go start, select orders, until times(orders) = 1]
    goal: seen(LOST) >= 1 and ended
    ask: "`kitchen` cooks one order. Which one was confirmed, and is never delivered?"
    choices:
      - wrong: "`shop-1`"
        because: It was never confirmed, and yet it is the one that `kitchen` cooks.
      - right: "`shop-2`"
    answer: [shop-2, "2", order 2, order-2, second, second order, shop 2]
    hints:
      - <nextNotable> stops where the new compute chooses a log, and where `B` drops its record.
      - <tip> goes to the end, and <focusEvents> tells which order `kitchen` cooks.
      - Press <tip>, then <focusEvents>. `kitchen` makes the meal of `shop-1`. `shop-2` was at position 1 of B and C.
    solution: [go end]
    done: >-
      Two unacknowledged records replaced an acknowledged one. Length shows how much a safekeeper received, not
      how much of it was committed.
  - say: |
      What should decide instead? `B` took part in a later ballot than `A`. A
      later ballot begins with everything that was committed before it, so the log
      with the latest ballot cannot lack a confirmed record. Length only decides
      between logs of the same ballot.

      That is the protocol's default. This file weakens it.
    task: Take `weaken` out of the design, and run `two-power-cuts` to its end.
    view: log
    edit: by-term.yaml
    goal: lint(HW105) = 0 and struck(crash, orders/log/4) >= 2 and ended and seen(LOST) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - The same scenario runs on the new design. Watch which log the last compute chooses.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: The same two power cuts, the same copies at `A`, and `kitchen` cooks what `shop` was promised.
aha: A leader may forget everything. What counts is what a majority remembers.
read:
  - {explain: N-I5}
  - {explain: HW105}
  - source: "Leslie Lamport, Paxos Made Simple, 2001"
    for: "proposers, acceptors and learners, as roles from the start"
