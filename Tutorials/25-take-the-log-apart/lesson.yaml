title: "Take the log apart: six ways, and what each costs"
summary: Every log orders, stores, decides and recovers. Seven protocols give those jobs to different machines.
about: [disaggregation, control plane, data plane, segment, anatomy]
minutes: 12
needs: [roles-taken-apart, two-planes, order-here-data-there]
steps:
  - say: |
      In Raft, the same servers order, store, decide and recover. Way A of six
      gives these roles to different machines: in Multi-Paxos, a compute orders
      and safekeepers store. After one second, each log loses its leader.
    task: Guess, then play both runs to their end (<playPause>).
    log: {protocol: raft}
    beside: multipaxos
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Which new leader starts without a copy of the log?
    choices:
      - {wrong: "Raft's", because: "It was a follower, and has stored the entries all along."}
      - {right: "that of Multi-Paxos"}
      - {wrong: neither, because: "Compute 2 has to recover the log from the safekeepers."}
    hints:
      - Ask which machines have a disk.
      - Watch what compute 2 does before it takes an append.
      - Press <tip>. <nextView> shows which machine has which job.
    solution: [go end]
    done: >-
      A compute has no disk, so a new one recovers the log from the safekeepers. The price is more machines, and
      something that starts it. Here the lab does, after two seconds. <nextView> shows the roles of both logs.
  - say: |
      Way B separates control from data. Kafka's brokers do not vote: a controller
      decides who leads. After one second, each log loses its leader.
    task: Guess, then play both runs to their end (<playPause>).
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
  - say: |
      Way C cuts the log into a chain of segments: ledgers in BookKeeper, loglets
      in the virtual log. After one second, each loses the machine that orders.
    task: Guess, then play both runs to their end (<playPause>).
    log: {protocol: bookkeeper}
    beside: virtual_log
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Where does the next entry go?
    choices:
      - {wrong: "into the same segment", because: "Both close it first, so that the old leader cannot add to it."}
      - {right: "into a new segment"}
    hints:
      - The old leader might only be slow, and still write.
      - Watch what happens to ledger 1 and loglet 1.
      - Press <tip>. <nextView> shows which machine has which job.
    solution: [go end]
    done: >-
      BookKeeper fences ledger 1, and the virtual log seals loglet 1. A metadata store then adds the next segment.
      Only that chain needs consensus.
  - say: |
      Way D separates data from order. In the object log, an object store keeps
      the entries, and a metadata service orders them. Follow the entry `[a]`.
    task: Guess, then play both runs to their end (<playPause>).
    log: {protocol: kafka}
    beside: object_log
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Which log has the entry on disk before it has a position?
    choices:
      - {wrong: Kafka, because: "Its leader gives the entry a position as it appends it."}
      - {right: the object log}
    hints:
      - The metadata service orders only pointers.
      - Watch whether the broker turns to the store or to the service first.
      - Press <tip>. <nextView> shows which machine has which job.
    solution: [go end]
    done: >-
      The broker uploads the entry, and then has a pointer to it ordered. So the orderer carries no data. The price
      is a wait for each batch, and a second write.
  - say: |
      Way E separates ordering from I/O. A sequencer only hands out positions, and
      app servers write the copies. After one second, Raft loses its leader, and
      the sequenced log its sequencer.
    task: Guess, then play both runs to their end (<playPause>).
    log: {protocol: raft}
    beside: sequenced_log
    begin: [run lose-leader]
    view: log
    guess: true
    goal: struck(crash) and ended
    ask_first: true
    ask: Who knows the position at which the next sequencer must start?
    choices:
      - {right: the storage servers}
      - {wrong: the spare sequencer, because: "It has no copy of the counter, and is told where to start."}
      - {wrong: nobody, because: "Each storage server reports its last position when it is sealed."}
    hints:
      - The sequencer kept its counter only in memory.
      - Watch whom the app server asks once it has waited too long.
      - Press <tip>. <nextView> shows which machine has which job.
    solution: [go end]
    done: >-
      An app server seals the storage servers, and each reports its last position. So the sequencer needs neither
      entries nor a disk. The price is four round trips for an append, where Raft takes one.
  - say: |
      Way F takes the owner away. In the object log, no broker leads. After one
      second, each log loses the broker that its client writes to.
    task: Guess, then play both runs to their end (<playPause>).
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
    done: >-
      A log without an owner needs no election: its client goes on with another broker. But every append needs the
      metadata service.
aha: Ask of any log who orders, who stores, who decides and who recovers. Its costs follow from that.
read:
  - {explain: disaggregation}
  - {explain: control plane}
  - {source: "Jack Vanlightly, How to disaggregate a log replication protocol, 2025", for: the six ways}
