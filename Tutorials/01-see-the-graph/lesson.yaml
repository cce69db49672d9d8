title: See the graph
summary: Five boxes, four lines, and two questions to ask of every line.
about: [trigger, node, edge, call, topic, direct, indirect]
minutes: 5
design: teapot-shop.yaml
steps:
  - say: |
      This is a shop. Every box is a program. Every line is a way in which one
      program makes another one work, and that push is called a trigger.

      The arrow keys walk from box to box, and an inspector opens that tells
      about the box you stand on.

      Somebody is about to order a teapot, and will want a mail about it. Who
      tells `mailer` to write?
    task: Walk to `mailer`, and look at the line that leads to it.
    goal: selected(mailer)
    ask: Which line of the drawing brings `mailer` its work?
    answer: [orders, orders topic, topic, orders line, dashed, dashed line]
    hints:
      - The arrow keys move over the drawing; <focusGraph> leads back to it from elsewhere.
      - "`mailer` is the box at the lower right."
      - Press <right>, <right> and <down>. The line that ends there has a name.
    solution: [select mailer]
    done: |
      `orders` is a topic: `shop` writes down that there is an order, and goes on.
      The solid lines are calls: whoever calls waits for the answer.
  - say: |
      Nobody has ordered yet: this is step 0. Press <nextNotable> for the next event that
      changes something for good, and <previousNotable> to go back. The list below marks these
      events with a dot.

      While you go, look at the boxes wake up, one after the other. Nothing in
      here runs by itself: each of them waits for a trigger.

      The customer stares at the screen until `web` has its answer.
    task: Go on until `web` receives the reply of `shop`.
    begin: [run calm]
    goal: web.finished >= 1
    ask: Which program does its work only after that?
    answer: [mailer, the mailer, email, mail]
    hints:
      - The list of events is the trace of this run, from top to bottom.
      - Press <nextNotable> a few times, until the customer has the answer.
      - Press <tip> for the end of the run, and read the last lines of the events.
    solution: ["until web.finished >= 1"]
    done: |
      The customer has the answer after 52 ms. The mail leaves 300 ms later, and
      nobody waits for it.
  - say: |
      Now take `mailer` away before anybody orders, for one second.

      Guess before you do it. Will the customer get an error? Will there ever be a
      mail?
    task: Crash `mailer` at step 0, and go to the end of the run.
    begin: [run calm]
    goal: struck(crash, mailer) and web.finished >= 1 and times(email) >= 1
    dead_end:
      when: struck(crash, mailer) and ended and times(email) = 0
      say: Gone for good, so nobody will ever write that mail. Take the crash that is over after 1s.
      way: ["fault {crash: mailer, restart: never}", go end]
    hints:
      - <faultMenu> breaks the box that you stand on.
      - Walk to `mailer` first. Of all the ways to break it, take the crash that is over after 1s.
      - Stand on `mailer`, press <faultMenu>, then <crash>, then <tip>.
    solution: [select mailer, "fault {crash: mailer}", go end]
    done: |
      The customer noticed nothing, and the mail was sent after all. The topic had
      the order written down, and asked again until `mailer` had done it.
  - say: |
      The same accident, one line further up: now `pay` is away for a second. It
      is back long before you could telephone anybody.

      Guess again. Will there be a charge? What does the customer see?
    task: Crash `pay` at step 0, and go to the end of the run.
    begin: [run calm]
    goal: struck(crash, pay) and seen(ORPHAN) >= 1
    dead_end:
      when: struck(crash, pay) and web.finished >= 1
      say: Too late, `pay` had done its work. Break it at step 0, before the order comes.
      way: [go end, "fault {crash: pay}", step 2]
    ask: Which programs must all be up for the customer to get a good answer?
    answer: ["shop, stock, pay", "web, shop, stock, pay", "shop, stock, pay, orders", "web, shop, stock, pay, orders"]
    hints:
      - It goes as with `mailer`, from another box.
      - Walk to `pay`, break it at step 0, and read the end of the events.
      - Stand on `pay`, press <faultMenu>, then <crash>, then <tip>. Solid lines are what the customer waits for.
    solution: [select pay, "fault {crash: pay}", go end]
    done: |
      The call found nobody, and nobody had written it down. One second without
      `pay` cost an order; one second without `mailer` cost nothing. And `stock`
      keeps a parcel for an order that will never come.
aha: "Every arrow in a diagram is a trigger. Ask two things of it: who waits, and who remembers?"
read:
  - {explain: M10}
  - {explain: reliable trigger}
  - {source: "Jack Vanlightly, Coordinated Progress, part 1: Seeing the System, 2025", for: systems as graphs of triggers and work}
