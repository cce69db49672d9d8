title: "Break it: crashes, retries and dual writes"
summary: Twelve lines, one crash at a time, and five ways to fail a customer.
about: [crash, retry, dual write, duplicate, poison, ORPHAN, DUP, PARTIAL, STUCK]
minutes: 15
needs: [see-the-graph]
design: naive-checkout.yaml
steps:
  - say: |
      Without a reply, `web` retries twice. `shop` reserves a parcel, has the card
      charged, and then crashes for a second.
    task: Guess. Go to the charge (<nextNotable> <nextNotable>), crash `shop` (<faultMenu> <crash>), go to the end (<tip>).
    guess: true
    begin: [run calm, go start, select shop]
    goal: struck(crash, shop) and times(charge) >= 2
    dead_end:
      when: struck(crash, shop) and ended and times(charge) < 2
      say: Only one charge. Crash `shop` between the charge and its reply to `web`, with a restart after 1s.
      way: ["fault {crash: shop}", go end]
    ask_first: true
    ask: How many parcels will be reserved?
    choices:
      - wrong: one parcel
        because: The retry runs all of `shop` again, and its first step calls `stock`.
      - right: two parcels
      - wrong: no parcel
        because: Nothing undoes a reservation when `shop` crashes.
    answer: ["2", two, two parcels, "2 parcels"]
    hints:
      - <nextNotable> goes from one notable event to the next. Stop where `pay` charges.
      - <faultMenu> lists the ways to break `shop`.
      - At the start press <nextNotable> twice, <faultMenu>, <crash>, <tip>.
    solution: [select shop, until times(charge) = 1, "fault {crash: shop}", go end]
    done: |
      Two charges and two parcels for one order. `web` cannot know how far `shop`
      got, so the retry repeats every step: that is `DUP`.
  - say: |
      So the retry was the mistake? Look at the other side. It is the same crash
      at the same moment, but this time `shop` stays down.

      `web` tries three times. Then it has to tell the customer something.
    task: At the charge (<nextNotable> <nextNotable>), crash `shop` permanently (<faultMenu> <stayDown>). Then press <tip>.
    begin: [run calm, go start, select shop]
    goal: seen(ORPHAN) >= 1 and times(charge) = 1 and times(order) = 0
    dead_end:
      when: struck(any, shop) and ended
      say: Not this one. Crash `shop` permanently when the card is charged and the order is not yet written.
      way: [until times(charge) = 1, "fault {crash: shop}", go end]
    hints:
      - The moment is the same as before. The list of <faultMenu> has a crash without a restart.
      - Stop where `pay` charges, and choose `crash permanently`.
      - At the start press <nextNotable> twice, <faultMenu>, <stayDown>, <tip>.
    solution: [select shop, until times(charge) = 1, "fault {crash: shop, restart: never}", go end]
    done: |
      The customer reads "something went wrong", the bank says "paid", and `shop`
      has no order. That is `ORPHAN`, although nothing was done twice. Retry, and
      you may pay twice; give up, and you may have paid for nothing.
  - say: |
      Let `shop` live a moment longer. The order is in its database now. What is
      left is to tell `orders`, so that others can do their part.

      The database is one system and `orders` is another. There is a gap between
      the two, and it is just wide enough for a crash.
    task: At the order's write (<nextNotable> <nextNotable> <nextNotable>), crash `shop` permanently (<faultMenu> <stayDown>). Press <tip>.
    begin: [run calm, go start, select shop]
    goal: struck(crash, shop) and seen(PARTIAL) >= 1
    dead_end:
      when: struck(any, shop) and ended
      say: You missed the gap. Crash it when the order is written, and the event is not yet published. Choose the permanent crash.
      way: [until times(order) = 1, "fault {crash: shop}", go end]
    ask: The order is in the database. What will this customer never get from us?
    choices:
      - wrong: the charge
        because: "`pay` charged the card before the order was written."
      - wrong: the reservation
        because: "`stock` made it in the first step."
      - right: the confirmation mail
    answer: [email, mail, e-mail, confirmation, confirmation mail, mail from mailer, notification]
    hints:
      - Notable events have a dot. The gap lies between two of them.
      - Stop at `writes order`, and choose the same crash as before.
      - At the start press <nextNotable> three times, <faultMenu>, <stayDown>, <tip>.
    solution: [select shop, until times(order) = 1, "fault {crash: shop, restart: never}", go end]
    done: |
      The order exists, but no other service will ever learn of it. Two systems,
      two commits and no way to make them atomic: this is the dual write.
  - say: |
      Is that only a problem with two commits? Take a program that does one single
      thing. `mailer` has one step: it sends an email.

      Crash it right after that.
    task: Go to the email (<nextNotable> five times), crash `mailer` (<faultMenu> <crash>), and press <tip>.
    begin: [run calm, go start, select mailer]
    goal: seen(DUP, email) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: One email, as it should be. Stop exactly where `mailer` sends the email, and let it come back after 1s.
      way: ["fault {crash: mailer}", go end]
    ask: "`web` had its answer and did not retry. What delivered the order to `mailer` a second time?"
    choices:
      - wrong: "`shop`"
        because: "`shop` published the order once, and was finished."
      - wrong: "`mailer` itself"
        because: After the restart `mailer` remembers nothing of the order.
      - right: the topic `orders`
    answer: [orders, orders topic, topic, broker, orders broker]
    hints:
      - It is the last event with a dot.
      - Stop at `performs email`, and crash `mailer` for a second. Then read the end of the events.
      - At the start press <nextNotable> five times, <faultMenu>, <crash>, <tip>.
    solution: [select mailer, until times(email) = 1, "fault {crash: mailer}", go end]
    done: |
      `mailer` crashed before it could acknowledge the message, so `orders`
      redelivered it. Doing the work and acknowledging it are two actions, even
      with a single step.
  - say: |
      Four failures by hand. The lab is more patient: it can try every single
      fault at every step of this design, in more than a hundred runs, and list
      what went wrong.

      You already know three of its findings.
    task: Check the design (<check>), and open the problem `orders is blocked`.
    begin: [run calm, go start]
    goal: checked and seen(STUCK) >= 1
    ask: The email fails, and is retried every 45 s. How often is that in a day?
    choices:
      - wrong: 3 times
        because: No `max_deliveries` is set, so the topic never gives up.
      - right: 1920 times
      - wrong: 86400 times
        because: The topic waits longer than a second between two attempts.
    value: 1920
    within: 10
    hints:
      - Press <check>, and watch the list of problems fill.
      - You have seen work done twice and work half done. Open the problem that is stuck, and read the last events.
      - Press <check>, then the number beside `orders is blocked`. The last events count the attempts.
    solution: [check, finding STUCK, go end]
    done: |
      It will retry forever, and the orders behind it wait.
      Nothing crashed: one bad address in one order was enough.
aha: Twelve lines, five ways to fail a customer, and none of them is a bug in the code.
read:
  - {explain: DUP}
  - {explain: ORPHAN}
  - {explain: HW201}
  - {source: "Pat Helland, Life beyond Distributed Transactions, 2007", for: what is left when there is no one big commit}
