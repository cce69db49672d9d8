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
      cannot read, now or ever. That is a poison record.

      Eight records are good. Will eight addresses be written?
    task: Give `book` a poison record, and go to the end of the run.
    guess: true
    begin: [run nine-customers]
    goal: struck(poison) and seen(STUCK) and times(address) < 8 and step = tip
    ask: How many good records wait behind the bad one?
    choices:
      - wrong: none
        because: The consumer cannot move its offset past the bad record.
      - right: five records
      - wrong: eight records
        because: Only one of the three partitions is blocked. The others flow.
    answer: ["5", five, 5 records, five records]
    hints:
      - Select `book` and look at the ways to break it. Then look at `moves` at the end of the run.
      - On `book`, <faultMenu> and the line with `poison`, then <tip>. `moves` counts the waiting records, including the bad one.
      - "<nextPlace> until `book`, <faultMenu>, <poison>, <tip>. <nextPlace> until `moves`, read `waiting`, and subtract 1."
    solution: ["fault {poison: book/address}", go end]
    done: >-
      A consumer keeps one offset for each partition, and it cannot move past a record that fails. The other two
      partitions flow, so the dashboard shows traffic and no error. Throughput is just lower.
  - say: |
      There is a place for such records: a dead-letter queue. A record that has
      failed three times is moved there, and the consumer continues with the next
      one.

      Apply the edit. The lab then runs the new design with one customer who moves
      twice. Make the first of the two records a bad one.
    task: Add the dead-letter queue. Then poison `book` again, and go to the end.
    edit: park.yaml
    begin: ["design block.yaml", select moves]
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
      - Apply the edit. Then <nextPlace> until `book` is selected, <faultMenu>, <poison>, <tip>.
    solution: [apply, "fault {poison: book/address}", go end]
    done: >-
      No record is blocked any more. But the new address is in the book, and the old one is in the dead-letter
      queue: when it is resent, it overwrites the new one. The lab already reports that as OOO (out of order).
      Dead-lettering keeps the record but loses its position.
  - say: |
      Another team has a cleverer plan. `book` stores each record in its journal,
      which frees the partition for the next one. The write runs from the journal,
      and is retried from there. No record can block the topic.

      One customer moves twice. There is no fault, and no record is bad.
    task: Go to the end of the run, and see which address was written last.
    guess: true
    begin: ["design journal.yaml"]
    goal: seen(OOO) and ended
    ask: Which address is in the book now, that of `move-1` or of `move-2`?
    choices:
      - right: "`move-1`"
      - wrong: "`move-2`"
        because: It was delivered second, but its write finished first.
    answer: [move-1, "1", first, move 1, first one, old, old one]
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
    task: Let `book` work on one move of a customer at a time; go to the end.
    edit: serial.yaml
    begin: ["design journal.yaml", select book]
    goal: seen(any) = 0 and times(address) >= 1 and ended
    hints:
      - Apply the edit first. The run then starts over.
      - No fault is needed. Compare the order of the two writes.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      Now `move-2` begins when `move-1` is written, and other customers' moves run concurrently. A write by
      `customer_id` with a `version` helps as well: it rejects an older address, however late that arrives.
aha: "When a record fails, skip it or keep the order: for one customer you cannot have both."
read:
  - {explain: HW103}
  - {explain: HW501}
  - {explain: OOO}
  - {explain: kafka}
  - {source: "Martin Kleppmann, Designing Data-Intensive Applications, 2017, chapter 11", for: "logs, partitions and their readers"}
