title: "One log, many copies: Raft's quorums"
summary: What a queue means when it says that it has your message.
about: [raft, quorum, commit, acknowledgement, leader, replica, vote]
minutes: 12
needs: [reliable-trigger]
design: one-log.yaml
steps:
  - say: |
      A queue that survives a crash is a log in several copies. This one has
      three, and `S1` leads: it gives every order a position and sends it to `S2`
      and `S3`.

      The view Replicas has a lane for each server, with its messages and
      decisions. An entry is first written, then synced to that disk, and then
      committed: enough copies have it, so the log will never drop it.
    task: Step with <stepForward> until `S1` commits the order, and `shop` hears of it.
    view: log
    begin: [run calm, go start, select orders]
    goal: committed(orders) >= 1 and viewed(log)
    ask: A lane shows when a message leaves. Step on; at which step does the acknowledgement reach `shop`?
    choices:
      - wrong: step 6
        because: One disk has the order then, and that is no majority.
      - wrong: step 11
        because: The order is committed then, but only the leader knows it.
      - right: step 13
    answer: ["13", "step 13"]
    hints:
      - <nextNotable> goes to the next decision. A copy is `~` until it is synced.
      - <stepForward> goes one step on. Watch for the arrow from `S1` to the client.
      - Press <stepForward> 13 times. The acknowledgement leaves `S1` at step 11, and arrives at step 13.
    solution: [select orders, show log, step 11]
    done: >-
      On the first disk at step 6, committed at step 11, acknowledged to `shop` at step 13. A crash can happen
      in each gap. Let us try both.
  - say: |
      The first gap: stored, and not committed.

      In this run `S1` is partitioned from the others for a second. It has taken
      the order, and its disk has it, at position 2. The two others hear nothing
      from `S1`, so they elect a new leader.
    task: Go on with <nextNotable>, and see what becomes of the copy at `S1`.
    view: log
    begin: [run the-leader-is-cut-off, go start, select orders, step 12]
    goal: log(orders, 'S1 follower t2') >= 1
    ask: "`S1` had `shop-1` at position 2. Where is it at the end of the run (<tip>)?"
    choices:
      - wrong: position 2
        because: The new leader wrote its own entry there, and `S1` had to drop its copy.
      - right: position 3
      - wrong: nowhere
        because: That copy is gone, but `shop` sent the order again.
    answer: ["3", "position 3", "third"]
    hints:
      - The partition heals after one second.
      - <nextNotable> goes through the election, the truncation and the retry. Each append names its position.
      - Press <tip>. Each square of a server is one position, and `1` marks the third as `shop-1`.
    solution: [go end]
    done: >-
      One disk had the order, and the log dropped that copy. No promise was broken: `shop` never got an
      acknowledgement, so it sent the order again.
  - say: |
      The second gap: replicated, and not acknowledged.

      At step 10 all three disks have the order. `S1` is about to learn that, and
      then to reply to `shop`. Crash it there. The next leader has the order and
      keeps it. But `shop` gets no reply, and it cannot tell a lost
      acknowledgement from a failed write.
    task: Go to step 10 with <stepForward>, crash `S1` with <faultMenu> <crash>, and press <tip>.
    view: log
    begin: [run calm, go start, select orders]
    goal: struck(crash, orders/log/1) and ended and committed(orders) >= 3
    dead_end:
      when: struck(crash, orders/log/1) and ended and committed(orders) < 3
      say: >-
        This crash came too early, with the order still on its way, or too late, with the answer
        sent. You are back at the start: go to step 10 first.
      way: [step 20, "fault {crash: orders/log/1}", go end]
    ask: "`shop-1` is in the log twice now. How many meals does `kitchen` make?"
    choices:
      - right: one meal
      - wrong: two meals
        because: Both records have the same message id, so the queue delivers one.
      - wrong: no meal
        because: The new leader had the order, and committed it.
    answer: ["1", "one", "one meal", "1 meal", "only one", "once"]
    hints:
      - Step until both followers have replied to `S1`, but `S1` has not committed yet.
      - The selected server is in brackets. <faultMenu> lists its faults.
      - Press <stepForward> 10 times, <faultMenu> <crash>, then <tip>.
    solution: [step 10, "fault {crash: orders/log/1}", go end]
    done: >-
      `shop` retried, so the order was written again, under the same message id. The queue deduplicates it and
      delivers it once. Without such an id there are two meals.
  - say: |
      All of this depends on votes. Two of three servers elect a leader for a
      term. There cannot be two leaders in one term, because one of the three
      would have had to vote for both.

      What if a server forgets its vote in a crash? The rule `persist_vote` writes
      it to the disk first. Turn it off, and let the log bench try every
      interleaving of messages, timeouts and one crash.
    task: Run the search, and read its run. <restoreRule> runs it again with the rule.
    view: log
    bench: {protocol: raft, weaken: {persist_vote: off}, elections: 2, crashes: 1, appends: 1, reads: 0}
    goal: bench(R-I7)
    ask: Which server votes for two candidates in one term?
    choices:
      - wrong: "`S1`"
        because: Look for the server that crashes between two votes.
      - right: "`S2`"
      - wrong: "`S3`"
        because: "`S3` receives the second vote. Another server gives it."
    answer: [S2, server 2, "2"]
    hints:
      - Run the search, and read `Why the invariant is broken`.
      - One server forgets something when it restarts at step 6.
      - S2 votes for itself, crashes, comes back without its vote, and votes for S3.
    solution: [bench]
    done: >-
      With that vote, two candidates could win one term and fill the same positions. <restoreRule> runs it again
      with the rule: at step 7, `S2` denies `S3` its vote.
aha: "Stored, committed, acknowledged: a disk has it, a majority has it, you know it. A crash can come between any two."
read:
  - {explain: R-I7}
  - {explain: quorum}
  - source: "Diego Ongaro and John Ousterhout, In Search of an Understandable Consensus Algorithm, 2014"
    for: "Raft, from its authors"
