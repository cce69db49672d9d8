title: "Roles taken apart: Multi-Paxos without a leader disk"
summary: The node that orders the log need not store it, and can crash without losing anything.
about: [paxos, multipaxos, proposer, acceptor, learner, term, failover, disaggregation]
minutes: 12
needs: [one-log-many-copies]
design: roles-apart.yaml
steps:
  - say: |
      In Raft, one machine leads, stores and votes. Here each role has its
      own machine. A `compute` orders the records and stores nothing durably.
      Three safekeepers, `A`, `B` and `C`, store and vote. A `pageserver` reads
      what is committed. A term is called a ballot.

      So what is lost when the leader crashes with an order on its way?
    task: Go to step 8 with <stepForward>, crash the compute with <faultMenu> <crash>, and go on with <nextNotable>.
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
      - Press <stepForward> 8 times, <faultMenu> <crash>, then <tip>. It is ballot 3.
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
    task: Run the search, and read its run. <restoreRule> runs it again with the rule.
    view: log
    bench: {protocol: multipaxos, weaken: {reject_old_term_append: off}, elections: 1, appends: 1, reads: 0}
    goal: bench(S-1)
    ask: Which safekeeper promises ballot 2, and then accepts `[a]` in ballot 1?
    choices:
      - wrong: safekeeper A
        because: A accepts `[a]`, but it has not promised ballot 2.
      - right: safekeeper B
      - wrong: safekeeper C
        because: C promises ballot 2, but `[a]` has not reached it.
    answer: [B, safekeeper B]
    hints:
      - Run the search, and read `Why the invariant is broken`.
      - B and C promise ballot 2. That should end (seal) ballot 1 with 0 entries.
      - B accepts `[a]` although it has promised ballot 2.
    solution: [bench]
    done: >-
      Compute 1 acknowledges `[a]`, while compute 2 starts from a log without it. <restoreRule> runs it again with
      the rule: B refuses `[a]`, so it is never acknowledged.
  - say: |
      A new compute has to choose which log to continue from. Here is a hard case.

      `A` has `shop-1` twice, once for each try. Neither was ever confirmed. `B`
      and `C` have one record, `shop-2`, and `shop` was told that it is safe. Now
      the power fails. The next compute will reach `A` and `B`, not `C`.

      This design has one rule weakened: the longest log wins.
    task: Go to the end of the run with <tip>, and see which log won.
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
      - The digit after a square names its order. Watch the squares of `B` and `C`.
      - Press <tip>. Every safekeeper has `shop-1` twice. `shop-2` was at position 1 of B and C.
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
    task: Take `weaken` out of the design, and go to the end of the run with <tip>.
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
