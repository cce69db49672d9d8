title: "Take the log apart: six ways, and what each costs"
summary: Every log orders, stores, decides and recovers. Seven protocols give those jobs to different machines.
about: [disaggregation, control plane, data plane, segment, anatomy]
minutes: 12
needs: [roles-taken-apart, two-planes, order-here-data-there]
steps:
  - say: |
      In Raft, the same servers order, store, decide and recover. Way A of six
      gives these roles to different machines, so each can fail and grow alone.
    task: Compare the two logs.
    log: {protocol: raft}
    beside: multipaxos
    view: anatomy
    ask: Who orders in Multi-Paxos, and stores nothing?
    choices:
      - {right: "the computes"}
      - {wrong: "the safekeepers", because: "They store the entries, and vote."}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `orders` of both logs.
      - In Multi-Paxos, the computes order and the safekeepers store.
    done: >-
      A compute has no disk, so a new one needs no copy of the log. The price is more machines, and something that
      starts it.
  - say: |
      Way B separates control from data. The replicas no longer vote, so a small
      ISR is enough to commit.
    task: Compare the two logs.
    log: {protocol: raft}
    beside: kafka
    view: anatomy
    ask: Who decides which broker leads?
    choices:
      - {wrong: "the brokers", because: "That is Raft's way. Kafka's brokers hold no election."}
      - {right: "the controller"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `decides` of both logs.
      - For Kafka, that row names the controller.
    done: >-
      Appends go on while the controller is down. A later step shows the price.
  - say: |
      Way C cuts the log into a chain of segments. After a failure, the last one
      is closed, and a new one begins.
    task: Compare the two logs.
    log: {protocol: bookkeeper}
    beside: virtual_log
    view: anatomy
    ask: Who decides which segment comes next?
    choices:
      - {wrong: "whoever orders", because: "It proposes one, but two may do that at once."}
      - {right: "a metadata store"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `decides` of both logs.
      - It names the metadata store for BookKeeper, and the MetaStore for the virtual log.
    done: >-
      These two have the same anatomy: a ledger is a loglet, and a fence is a seal. Only the chain needs
      consensus.
  - say: |
      Way D separates data from order. Entries go to an object store first, and
      are ordered by pointers to them.
    task: Compare the two logs.
    log: {protocol: kafka}
    beside: object_log
    view: anatomy
    ask: In the object log, does an entry pass through the machine that orders it?
    choices:
      - {wrong: "yes", because: "The metadata service gets only a pointer."}
      - {right: "no"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `orderer` of both logs.
      - For the object log, it says `never sees the entry`.
    done: >-
      The orderer carries no data, and the store makes the copies. The price is a wait for each batch, and a
      second write.
  - say: |
      Way E separates ordering from I/O. A sequencer only hands out positions, and
      each app server writes the copies itself.
    task: Compare the two logs.
    log: {protocol: raft}
    beside: sequenced_log
    view: anatomy
    ask: What does that do to one append?
    choices:
      - {right: "it takes more round trips"}
      - {wrong: "it takes fewer round trips", because: "It needs a position first, and then one server after another."}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `append` under `Costs`.
      - Raft takes one round trip, and the sequenced log four.
    done: >-
      Each append is slower, but the sequencer carries no entries. A writer that dies with its position leaves a
      hole.
  - say: |
      Way F takes the owner away. In the object log, no broker leads: any of them
      takes any append.
    task: Compare the two logs.
    log: {protocol: kafka}
    beside: object_log
    view: anatomy
    ask: Who recovers in the object log when a broker crashes?
    choices:
      - {wrong: "a controller", because: "There is no leader to elect."}
      - {right: "any other broker"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `recovers` of both logs.
      - For the object log, that row names the brokers.
    done: >-
      There is no leader to elect. But every append needs the metadata service.
  - say: Back to Raft and Kafka. After one second, each loses its leader for good.
    task: Guess, then play both runs (<playPause>), or go to their end (<tip>).
    log: {protocol: raft}
    beside: kafka
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Which log takes writes again first?
    choices:
      - {right: Raft}
      - {wrong: Kafka, because: "Its brokers wait until the controller has given the leader up."}
      - {wrong: both at once, because: "Raft's servers elect a leader themselves. Kafka's brokers cannot."}
    hints:
      - Somebody has to notice that the leader is gone.
      - Raft's followers miss its heartbeats. In Kafka, only the controller decides.
      - Press <tip>, and read when writes resume in each log.
    solution: [go end]
    done: >-
      Raft waits for one election timeout, and Kafka for the controller's session timeout. Both are settings, so the
      times are no benchmark.
  - say: After one second, each log loses the broker that its client writes to.
    task: Guess, then play both runs (<playPause>), or go to their end (<tip>).
    log: {protocol: kafka}
    beside: object_log
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Which log takes writes again first?
    choices:
      - {wrong: Kafka, because: "No other broker takes an append until the controller has made it the leader."}
      - {right: the object log}
    hints:
      - Ask who may take the next append.
      - In the object log, the client only has to try another broker.
      - Press <tip>, and read when writes resume in each log.
    solution: [go end]
    done: A log without an owner needs no election. Its client goes on with another broker.
aha: Ask of any log who orders, who stores, who decides and who recovers. Its costs follow from that.
read:
  - {explain: disaggregation}
  - {explain: control plane}
  - {source: "Jack Vanlightly, How to disaggregate a log replication protocol, 2025", for: the six ways}
