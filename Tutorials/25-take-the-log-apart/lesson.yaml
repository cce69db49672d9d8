title: "Take the log apart: six ways, and what each costs"
summary: Every log orders, stores, decides and recovers. Seven protocols give those jobs to different machines.
about: [disaggregation, control plane, data plane, segment, anatomy]
minutes: 10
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
      - On the right, the computes order and the safekeepers store.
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
      - On the right, that row names the controller.
    done: >-
      Appends go on while the controller is down. But after a crash they wait for its verdict, which takes a whole
      session timeout.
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
      - It names the metadata store on the left, and the MetaStore on the right.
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
    ask: Does an entry pass through the machine that orders it on the right?
    choices:
      - {wrong: "yes", because: "The metadata service gets only a pointer."}
      - {right: "no"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `orderer` of both logs.
      - On the right, it says `never sees the entry`.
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
      - {right: "it takes more delays"}
      - {wrong: "it takes fewer delays", because: "It needs a position first, and then one server after another."}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `append` under `Costs`.
      - Raft takes 2 delays, and the sequenced log 8.
    done: >-
      Each append is slower, but the sequencer carries no entries. A writer that dies with its position leaves a
      hole.
  - say: |
      Way F takes the owner away. On the right, no broker leads: any of them takes
      any append.
    task: Compare the two logs.
    log: {protocol: kafka}
    beside: object_log
    view: anatomy
    ask: Who recovers on the right when a broker crashes?
    choices:
      - {wrong: "a controller", because: "There is no leader to elect."}
      - {right: "any other broker"}
    hints:
      - <nextView> switches between the anatomy and the lanes.
      - Compare the row `recovers` of both logs.
      - On the right, that row names the brokers.
    done: >-
      A lost broker costs one retry, and no election. But every append needs the metadata service: the row
      `if lost` is about that.
aha: Ask of any log who orders, who stores, who decides and who recovers. Its costs follow from that.
read:
  - {explain: disaggregation}
  - {explain: control plane}
  - {source: "Jack Vanlightly, How to disaggregate a log replication protocol, 2025", for: the six ways}
