title: "See the graph: calls, topics and triggers"
summary: Five boxes, four lines, and two questions to ask of every line.
about: [trigger, node, edge, call, topic, direct, indirect]
minutes: 5
design: teapot-shop.yaml
steps:
  - say: |
      This is a shop. Every box is a program. Every line is a way for one program
      to start work in another. That is called a trigger.

      The arrow keys move from box to box. <focusInspector> shows the details of
      the selected box, and <focusGraph> leads back to the drawing.

      A customer is about to order a teapot, and expects a confirmation email.
      What tells `mailer` to send it?
    task: Select `mailer`, and look at the line that leads to it.
    goal: selected(mailer)
    ask: Which line of the drawing brings `mailer` its work?
    choices:
      - wrong: a call from `shop`
        because: A call is a solid line. The line that ends at `mailer` is dashed, and has a name.
      - right: the topic `orders`
      - wrong: a call from `pay`
        because: No line leaves `pay`. It only replies to `shop`.
    answer: [orders, orders topic, topic, orders line, dashed, dashed line]
    hints:
      - The arrow keys move over the drawing; <focusGraph> leads back to it from elsewhere.
      - Follow the lines from `shop`. One of them is dashed.
      - Press <nextPlace> until `mailer` is selected. The line that ends there has a name.
    solution: [select mailer]
    done: |
      `orders` is a topic: `shop` records that there is an order, and continues.
      The solid lines are calls: the caller waits for the reply.
  - say: |
      Nothing has been ordered yet: this is step 0. Press <nextNotable> for the
      next notable event, such as a write or a charge, and <previousNotable> to go
      back. The list of events marks them with a dot.

      As you step, watch the boxes become active, one after the other. Nothing in
      here runs by itself: each of them waits for a trigger.

      The customer stares at the screen until `web` has its answer.
    task: Step until `web` receives the reply of `shop`.
    begin: [run calm]
    goal: web.finished >= 1
    ask: Which program does its work only after that?
    choices:
      - wrong: "`stock`"
        because: "`shop` waits for `stock` before it replies."
      - wrong: "`pay`"
        because: The card is charged before `web` has its answer.
      - right: "`mailer`"
    answer: [mailer, the mailer, email, mail]
    hints:
      - The list of events is the trace of this run, from top to bottom.
      - Press <nextNotable> a few times, until the customer has the answer.
      - Press <tip> for the end of the run, and read the last lines of the events.
    solution: ["until web.finished >= 1"]
    done: |
      The customer has the answer after 52 ms. The email is sent 300 ms later, and
      nothing waits for it.
  - say: |
      Now crash `mailer` for one second, before the order arrives.

      Guess before you do it. Will the customer get an error? Will the email ever
      be sent?
    task: Crash `mailer` at step 0, and go to the end of the run.
    guess: true
    begin: [run calm]
    goal: struck(crash, mailer) and web.finished >= 1 and times(email) >= 1
    dead_end:
      when: struck(crash, mailer) and ended and times(email) = 0
      say: After a permanent crash the email is never sent. Choose the crash that ends after 1s.
      way: ["fault {crash: mailer, restart: never}", go end]
    hints:
      - <faultMenu> injects a fault into the selected box.
      - Select `mailer` first. From the list of faults, choose the crash that ends after 1s.
      - Select `mailer`, press <faultMenu>, then <crash>, then <tip>.
    solution: [select mailer, "fault {crash: mailer}", go end]
    done: |
      The customer noticed nothing, and the email was still sent. The topic had
      stored the order, and redelivered it until `mailer` had processed it.
  - say: |
      The same fault, one box further up: now `pay` is down for a second. It is
      back long before you could page anyone.

      Guess again. Will there be a charge? What does the customer see?
    task: Crash `pay` at step 0, and go to the end of the run.
    guess: true
    begin: [run calm]
    goal: struck(crash, pay) and seen(ORPHAN) >= 1
    dead_end:
      when: struck(crash, pay) and web.finished >= 1
      say: Too late, `pay` had done its work. Crash it at step 0, before the order comes.
      way: [go end, "fault {crash: pay}", step 2]
    ask: Which programs must all be up for the customer to get a successful reply?
    choices:
      - wrong: only `shop`
        because: "`shop` was up in this run, and the order failed."
      - right: "`shop`, `stock` and `pay`"
      - wrong: "`shop`, `stock`, `pay` and `mailer`"
        because: "`mailer` was down in the last step, and the customer noticed nothing."
    answer: ["shop, stock, pay", "web, shop, stock, pay", "shop, stock, pay, orders", "web, shop, stock, pay, orders"]
    hints:
      - Do the same as with `mailer`, on another box.
      - Select `pay`, crash it at step 0, and read the end of the events.
      - Select `pay`, press <faultMenu>, then <crash>, then <tip>. Solid lines are what the customer waits for.
    solution: [select pay, "fault {crash: pay}", go end]
    done: |
      The call failed, and nothing had stored it for a retry. One second without
      `pay` cost an order; one second without `mailer` cost nothing. And `stock`
      keeps a reservation for an order that will never come.
aha: "Every arrow in a diagram is a trigger. Ask two things of it: does the sender wait, and is it stored?"
read:
  - {explain: M10}
  - {explain: reliable trigger}
  - {source: "Jack Vanlightly, Coordinated Progress, part 1: Seeing the System, 2025", for: systems as graphs of triggers and work}
