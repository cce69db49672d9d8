title: "Order here, data there: sequencers and diskless logs"
summary: The node that orders a log need not see a single record. That leaves holes, or orphans.
about: [corfu, warpstream, diskless, sequencer, hole, object storage, orphan, garbage collection]
minutes: 14
needs: [one-log-many-copies, seal-and-go-on]
design: sequencer.yaml
steps:
  - say: |
      In every log so far, each record passed through the node that ordered it.
      Here the sequencer (`Q1`) only counts. An app server (`A1`) asks it for
      a position, and then writes the record to `S1`, `S2` and `S3` itself.
    task: Step with <stepForward> until the order is committed, and watch where it goes.
    view: log
    begin: [run calm, go start, select orders, show log, step 4]
    goal: committed(orders) >= 1
    ask: Which storage server is the last to get the record?
    choices:
      - wrong: "`S1`"
        because: The writer starts there, and goes down the chain.
      - wrong: "`S2`"
        because: One more server follows it.
      - right: "`S3`"
    answer: [S3, "3", last, orders/log/3]
    hints:
      - A position is handed out first. Then the record goes to one server after another.
      - <stepForward> goes one step on. Watch the arrows to the storage servers.
      - The record reaches the first server, the middle one, then the last. Only then is it committed.
    solution: ["until committed(orders) >= 1"]
    done: |
      The sequencer handed out position 1 and never saw the order, so it is no
      bottleneck. If the last server has a record, all have it, so a reader
      asks only that one.
  - say: |
      A position is now reserved by one machine and filled by another. The
      sequencer has just given position 1 to the writer (`A1`), and no server has
      a record for it yet.

      What if the writer never writes it?
    task: Crash the writer (`A1`) with <faultMenu> <crash>, and go to the end with <tip>.
    view: log
    begin: [run calm, go start, select orders/log/A1, show log, "until log(orders, 'handed out 1') >= 1"]
    goal: struck(crash, orders/log/6) and ended and log(orders, 'open 1') >= 1
    ask: At which position is the order `shop-1`?
    choices:
      - wrong: position 1
        because: That position belongs to the writer that crashed, and is still empty.
      - right: position 2
      - wrong: nowhere
        because: The queue retried through the second writer.
    answer: ["2", two, position 2, second]
    hints:
      - The selected machine is in brackets, and <faultMenu> lists its faults.
      - <faultMenu> <crash>. <nextNotable> shows which position the order gets.
      - The queue asked the second writer instead, which got the next position. Position 1 is a hole.
    solution: ["fault {crash: orders/log/6}", go end]
    done: >-
      The order is safe, above a hole. No writer waits for a position below its own, so the hole has had no
      effect yet.
  - say: |
      A reader does notice. It cannot skip the hole, because the writer may only
      be slow. And it cannot wait forever, because the writer may be dead.

      The same hole again. This time the queue restarts at 2 s and reads its log.
    task: Go on with <nextNotable> until the hole is filled, and look at the clock.
    view: log
    begin: [run a-hole-and-a-reader, go start, select orders, show log, "until log(orders, 'reads at 1') >= 1"]
    goal: log(orders, 'committed 3') >= 1
    ask: For how many seconds did the reader wait?
    choices:
      - wrong: 1 second
        because: That is how often the reader looks again. It waits longer before it fills the hole.
      - right: 10 seconds
      - wrong: forever
        because: The reader gives the position up, and fills it with junk.
    answer: ["10", ten, 10 s, 10s, 10 seconds, ten seconds]
    hints:
      - The reader waits at position 1. It retries every second.
      - <tip> goes to the end. Position 1 then holds junk, which readers skip.
      - The read begins at about 2 s, and the junk is written at about 12 s.
    solution: [go end]
    done: >-
      A cell is written once. Had the writer only been slow, it would now find junk there and take a new position.
      The next reader pays for a dead writer by waiting.
  - say: |
      Now the reverse: a record is stored before it gets its position. Any broker
      puts records into an object store. Then the metadata service (`M`) gives
      each a position and keeps a pointer. So there are no holes.

      The broker `B1` has just stored object 1, and `M` knows nothing of it yet.
    task: Crash the broker (`B1`) with <faultMenu> <crash>, and go to the commit with <nextNotable>.
    view: log
    begin:
      [design objects.yaml, run calm, select orders/log/B1, show log, "until log(orders, 'no pointer') >= 1"]
    goal: struck(crash, orders/log/1) and committed(orders) >= 1 and log(orders, 'orphans 1') >= 1
    ask: "`B2` stored the order again, as object 2. Which object has position 1?"
    choices:
      - wrong: object 1
        because: Its broker crashed before the metadata service heard of it.
      - right: object 2
    answer: [o2, "2", object 2]
    hints:
      - Watch whose object `M` gives position 1.
      - With `B1` in brackets, <faultMenu> <crash>. Then go on with <nextNotable>.
      - The queue retries at `B2`, which stores the order again, as object 2.
    solution: ["fault {crash: orders/log/1}", "until committed(orders) >= 1"]
    done: |
      There was no election: brokers are all alike. But the first object is an
      orphan. No reader will ever see it, and you pay for its storage until a
      garbage collector deletes it.
  - say: |
      Collecting looks easy: list the objects, ask the metadata service whether a
      pointer names each, and delete those that have none. In fact the service
      does more than answer. It also condemns the object, that is, it rejects any
      later commit of it.

      Turn that off (`condemn_first`), and let the log bench try every
      interleaving.
    task: Run the search, and read its run. <restoreRule> runs it again with the rule.
    view: log
    bench:
      protocol: object_log
      set: {brokers: 2}
      weaken: {condemn_first: off}
      reconfigurations: 1
      reads: 0
    goal: bench(O-I1)
    ask: What reaches `M` after it has reported object 1 as unused?
    choices:
      - wrong: the request to delete it
        because: That goes to the object store, `O`.
      - right: the commit
      - wrong: a read
        because: This search has no readers.
    answer: [commit, Commit o1, commit of o1, commit of B1]
    hints:
      - Run the search, and read `Why the invariant is broken`.
      - Look at what makes `M` give out position 1 at step 10.
      - The commit was only slow. `M` adds a pointer at step 10, and `O` deletes the object at step 13.
    solution: [bench]
    done: >-
      An orphan and a slow commit look the same, so waiting only makes the race rare. <restoreRule> runs it again
      with the rule: the service refuses the late commit, and the broker puts `[a]` again.
aha: Ordering and storage can be separated. Either can then be written without the other, and the log must block the late half.
read:
  - {explain: Q-I1}
  - {explain: O-I6}
  - source: "M. Balakrishnan et al., CORFU: A Shared Log Design for Flash Clusters, 2012"
    for: "the sequencer, chains, and filling holes"
  - source: "Apache Kafka, KIP-1150: Diskless Topics"
    for: "why brokers give up their disks"
