title: "Two systems, one truth: outbox and inbox"
summary: An order without a parcel, a parcel without an order, and the one commit that prevents both.
about: [dual write, outbox, inbox, transaction, event, relay, HW201]
minutes: 15
needs: [break-it, progressable-work]
design: order-and-parcel.yaml
steps:
  - say: |
      `shop` writes an order, and then publishes an event for `packer`. A crash
      between the two leaves an order without a parcel. The usual first idea is to
      swap them: publish first, then write.
    task: Apply the edit (`A`). Find the new gap (<nextNotable>), crash `shop` (<faultMenu> <crash>), press <tip>.
    edit: event-first.yaml
    begin: [run calm, go start, select shop]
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
      - Stop at `has published`, crash `shop`, and go to the end.
      - Apply the edit. Then <nextNotable>, <faultMenu>, <crash>, <tip>.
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
      Make the two commits one. In a `tx`, the event is a row that commits with
      the order: the outbox. A relay reads that row and publishes it.
    task: Guess, apply the edit (`A`), and crash `shop` at the write (<nextNotable> <faultMenu> <crash> <tip>).
    guess: true
    edit: outbox.yaml
    begin: [run calm, go start, select shop]
    goal: lint(HW201) = 0 and struck(crash, shop) and times(order) >= 1 and times(parcel) >= 1
    dead_end:
      when: struck(any, shop) and ended
      say: Not this one. First the one line with `tx`, then the crash exactly at `writes order`.
      way: ["fault {crash: shop}", go end]
    ask_first: true
    ask: Will `shop` be up when its event is published?
    choices:
      - wrong: "yes"
        because: "`shop` restarts after a second. The event was published 5 ms after the crash."
      - right: "no"
    answer: ["no", down, it was down, "no, it was down", "no, down", crashed, it was not, dead]
    hints:
      - Apply the edit first. The run then starts over.
      - Stop at `writes order`, crash `shop` there, and compare the times in the events.
      - Apply the edit. Then <nextNotable>, <faultMenu>, <crash>, <tip>. Read when `shop` restarts.
    solution:
      - apply
      - select shop
      - until times(order) = 1
      - "fault {crash: shop}"
      - go end
    done: |
      The event left while `shop` was down. After the restart the relay sent it
      again, which broke `once parcel`: an outbox publishes at least once. A crash
      before the commit leaves neither an order nor an event.
  - say: |
      The outbox lost no event, but it sent one twice. Let the lab try every other
      fault, at every step.
    task: Check the design (<check>), and open the remaining problem.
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
      In one commit, `packer` writes the parcel and records what it has processed:
      the inbox. Its key is the order ID, because a relay that restarts publishes
      its row again under a new event ID.
    task: Apply the edit (`A`), and check the design (<check>).
    edit: outbox-and-inbox.yaml
    begin: [run calm, go start, select packer]
    goal: lint(HW201) = 0 and checked and found(DUP) = 0 and found(PARTIAL) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - The check of the old design says nothing about the new one.
      - Apply the edit, press <check>, and wait for it to finish.
    solution: [apply, check]
    done: |
      Over a hundred ways to break it, and every order has one parcel. No clever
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
