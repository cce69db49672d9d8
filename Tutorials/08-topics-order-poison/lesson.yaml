title: "Topics, order and poison: partitions and dead letters"
summary: One record that cannot be read, the good ones behind it, and the old address that comes back.
about: [partition, offset, lag, poison message, dead letter queue, ordering, retry, kafka]
minutes: 15
needs: [break-it]
design: block.yaml
steps:
  - say: |
      Customers move house. Each move is a record in the topic `moves`, and `book`
      writes the new address. The topic has three partitions. All moves of one
      customer go to the same partition, in the order in which they were made.

      Nine customers move today. The first record has an address that `book`
      cannot read, now or ever. That is a poison record. Five more records
      fall into its partition.
    task: Guess, then poison `book` (<faultMenu> <poison>) and go to the end (<tip>).
    guess: true
    begin: [run nine-customers, select book]
    goal: struck(poison) and seen(STUCK) and times(address) < 8 and step = tip
    ask_first: true
    ask: How many of the eight good records will wait behind the bad one?
    choices:
      - wrong: none
        because: The consumer cannot move its offset past the bad record.
      - right: five records
      - wrong: eight records
        because: Only one of the three partitions is blocked. The others flow.
    answer: ["5", five, 5 records, five records]
    hints:
      - The bad record blocks only its own partition.
      - At the end, the number above `moves` counts the waiting records, including the bad one.
      - <faultMenu>, <poison>, <tip>. Subtract 1 from the number above `moves`.
    solution: ["fault {poison: book/address}", go end]
    done: >-
      A consumer keeps one offset for each partition, and it cannot move past a record that fails. The other two
      partitions flow, so the dashboard shows traffic and no error. Throughput is just lower.
  - say: |
      There is a place for such records: a dead-letter queue. A record that has
      failed three times is moved there, and the consumer continues with the next
      one.

      One customer moves twice. Make the first of the two records a bad one.
    task: Apply the edit, poison `book` (<faultMenu> <poison>), and go to the end (<tip>).
    edit: park.yaml
    begin: ["design block.yaml", select book]
    goal: struck(poison) and seen(PARKED) and times(address) >= 1 and ended
    ask: Support fixes the dead-lettered record and resends it. Which address wins, old or new?
    choices:
      - wrong: the new address
        because: It is written first. The resent record comes later, and the last write wins.
      - right: the old address
    answer: [old, old one, old address, first, first one, first address, older, older one]
    hints:
      - Apply the edit first. The run then starts over.
      - Then poison `book` as before. The last write wins.
      - Apply the edit. Then <faultMenu>, <poison>, <tip>.
    solution: [apply, "fault {poison: book/address}", go end]
    done: >-
      No record is blocked any more. But the new address is in the book, and the old one is in the dead-letter
      queue: when it is resent, it overwrites the new one. The map already says `reordered`.
      Dead-lettering keeps the record but loses its position.
  - say: |
      Another plan: `book` saves each record in a journal, its own list of work
      on disk. That frees the partition for the next record. The write runs from
      the journal, and is retried from there.

      One customer moves twice. There is no fault, and no record is bad.
    task: Guess, then go to the end (<tip>).
    guess: true
    begin: ["design journal.yaml", select book]
    goal: seen(OOO) and ended
    ask_first: true
    ask: "`web-1` is sent first, and is slower to write. Whose address stays?"
    choices:
      - right: "`web-1`"
      - wrong: "`web-2`"
        because: It was delivered second, but its write finished first.
    answer: [web-1, "1", first, web 1, first one, old, old one]
    hints:
      - You need no fault. Run it, and look at the last two writes.
      - "<tip> goes to the end. The events name each write, and <previousNotable> goes from one to the other."
      - "<tip>, then read the last line with `writes address`."
    solution: [go end]
    done: >-
      The topic delivered both in order. From the journal both ran concurrently, and the first took longer. A
      topic keeps the order until it hands a record over. After that, ordering is up to you.
  - say: |
      You need less ordering than it seems. The moves of different customers may
      be written in any order. Only the moves of the same customer must wait for
      each other.

      `book` can do that with one more setting, `serial`, and the field that the
      records have in common: `customer_id`.
    task: Make `book` serial for each customer, and go to the end (<tip>).
    edit: serial.yaml
    begin: ["design journal.yaml", select book]
    goal: seen(any) = 0 and times(address) >= 1 and ended
    hints:
      - Apply the edit first. The run then starts over.
      - No fault is needed. Compare the order of the two writes.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      Now `web-2` begins when `web-1` is written, and other customers' moves run concurrently. A write by
      `customer_id` with a `version` helps as well: it rejects an older address, however late that arrives.
aha: "When a record fails, skip it or keep the order: for one customer you cannot have both."
read:
  - {explain: HW103}
  - {explain: HW501}
  - {explain: OOO}
  - {explain: kafka}
  - {source: "Martin Kleppmann, Designing Data-Intensive Applications, 2017, chapter 11", for: "logs, partitions and their readers"}
