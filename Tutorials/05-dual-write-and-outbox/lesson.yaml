title: "Two systems, one truth: outbox and inbox"
summary: An order without a parcel, a parcel without an order, and the one commit that prevents both.
about: [dual write, outbox, inbox, transaction, event, relay, HW201]
minutes: 15
needs: [break-it, progressable-work]
design: order-and-parcel.yaml
steps:
  - say: |
      `shop` writes an order into its database and then publishes an event, so
      that `packer` can pack. If it crashes between the two, there is an order and
      never a parcel.

      The usual first idea: swap the two lines. The event first, then the order.
      Now no event can be missing any more.

      Apply that edit, and look for the gap again.
    task: Publish before you write. Then find the crash that is worse than before.
    edit: event-first.yaml
    begin: [run calm, go start]
    goal: struck(crash, shop) and times(parcel) >= 1 and times(order) = 0
    dead_end:
      when: struck(any, shop) and ended
      say: Not this one. Apply the edit if you have not, then crash `shop` right after `has published`.
      way: [until times(order) = 1, "fault {crash: shop}", go end]
    ask: A parcel is on its way. What does the database of `shop` know about it?
    choices:
      - wrong: the whole order
        because: "`shop` crashed before it wrote the order."
      - right: nothing
      - wrong: that an event was published
        because: The topic is another system. The database never hears of it.
    answer: [nothing, none, "0", no order, nothing at all, not a thing]
    hints:
      - After the edit there is still a moment between the two lines.
      - Stop at `has published`, select `shop`, crash it, and go to the end.
      - Apply the edit. Then <nextNotable>, <nextPlace> until `shop` is selected, <faultMenu>, <crash>, <tip>.
    solution:
      - apply
      - select shop
      - until times(orders) = 1
      - "fault {crash: shop}"
      - go end
    done: |
      The event announces an order that was never written, and a published event
      cannot be withdrawn. The gap is no smaller; it has only moved.
  - say: |
      There is no good order for two commits. So make it one. In a `tx`, the event
      is a row in the same database as the order: both rows are committed, or
      neither.

      A separate process, the relay, reads that row and publishes it. This is the
      outbox.

      Apply the edit. Then crash `shop` as soon as it has written the order. Will
      there be a parcel?
    task: Put both into one `tx`, and crash `shop` when the order is written.
    guess: true
    edit: outbox.yaml
    begin: [run calm, go start]
    goal: lint(HW201) = 0 and struck(crash, shop) and times(order) >= 1 and times(parcel) >= 1
    dead_end:
      when: struck(any, shop) and ended
      say: Not this one. First the one line with `tx`, then the crash exactly at `writes order`.
      way: ["fault {crash: shop}", go end]
    ask: Was `shop` up when its event was published?
    choices:
      - wrong: yes, it was back
        because: "`shop` restarts after a second. The event was published 5 ms after the crash."
      - right: no, it was down
    answer: ["no", down, it was down, "no, it was down", "no, down", crashed, it was not, dead]
    hints:
      - Apply the edit first. The run then starts over.
      - Stop at `writes order`, crash `shop` there, and compare the times in the events.
      - Apply the edit. Then <nextNotable>, <nextPlace> until `shop` is selected, <faultMenu>, <crash>, <tip>. Read when `shop` restarts.
    solution:
      - apply
      - select shop
      - until times(order) = 1
      - "fault {crash: shop}"
      - go end
    done: |
      The relay published the row without `shop`. A crash a moment earlier leaves
      neither an order nor an event, so there is nothing to clean up.

      `once parcel` can still be broken in this run: the outbox publishes at least
      once, so `packer` may get the event twice. The next two steps fix that.
  - say: |
      The design survived one crash. Let the lab try all the others, at every step
      and on every line of the drawing.
    task: Check the design, and open the remaining problem.
    begin: [run calm, go start]
    goal: lint(HW201) = 0 and checked and seen(DUP, parcel) >= 1
    ask: Two parcels. How many orders has `shop` written in this run?
    choices:
      - right: one order
      - wrong: two orders
        because: "`writes order` is in the events once. It is the event that came twice."
      - wrong: no order
        because: The order and its event are one commit, so there is no event without an order.
    answer: ["1", one, only one, one order, "1 order"]
    hints:
      - Press <check>, and watch the list of problems fill.
      - "One problem is left: the parcel is written twice. Open it."
      - Press <check>, then the number beside the problem. The events show what was delivered twice.
    solution: [check, finding DUP, go end]
    done: |
      One order, one event, delivered twice. A sender cannot know whether its
      message arrived, so it sends it again. `shop` is correct now; the problem
      has moved to the consumer.
  - say: |
      `packer` can fix this with the same trick. In one commit it writes the
      parcel and records which event it has processed. This is the inbox. The
      event ID is not enough: a relay that restarts publishes its row again, and
      the topic gives the copy a new ID. The order ID stays the same.

      Apply the edit. Then let the lab try everything once more.
    task: "Put `write: parcel` into a `tx`, with a key. Check until nothing is found."
    edit: outbox-and-inbox.yaml
    begin: [run calm, go start]
    goal: lint(HW201) = 0 and checked and found(DUP) = 0 and found(PARTIAL) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - The check of the old design says nothing about the new one.
      - Apply the edit, press <check>, and wait for it to finish.
    solution: [apply, check]
    done: |
      Nearly a hundred ways to break it, and every order has one parcel. No clever
      protocol between the two: one commit here, one commit there, and a message
      that may be delivered any number of times.
aha: The outbox moves the problem to the consumer. An inbox with a business key ends it there.
read:
  - {explain: HW201}
  - {explain: outbox}
  - {explain: inbox}
  - {explain: HW211}
  - {source: "Chris Richardson, Microservices Patterns, 2018", for: the transactional outbox and idempotent consumers}
  - {source: "Pat Helland, Life beyond Distributed Transactions, 2007", for: why there is no one big commit}
