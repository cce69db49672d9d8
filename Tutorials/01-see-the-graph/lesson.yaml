title: "See the graph: calls, topics and triggers"
summary: Five programs, one topic, and two questions to ask of every line.
about: [trigger, node, edge, call, topic, direct, indirect]
minutes: 5
design: teapot-shop.yaml
steps:
  - say: |
      This is a shop. Every box is a program, or a topic that stores messages.
      Every line is a trigger: a way for one program to start work in another.

      A customer orders a teapot. What tells `mailer` to send the confirmation?
    task: Select `mailer` with the arrow keys, and look at the line to it.
    goal: selected(mailer)
    ask: Which line of the drawing brings `mailer` its work?
    choices:
      - wrong: a call from `shop`
        because: A call is a solid line. The line that ends at `mailer` is dashed.
      - right: the topic `orders`
      - wrong: a call from `pay`
        because: No line leaves `pay`. It only replies to `shop`.
    answer: [orders, orders topic, topic, orders line, dashed, dashed line]
    hints:
      - The arrow keys move from box to box.
      - Follow the lines from `shop`. One of them is dashed.
      - Press <nextPlace> until `mailer` is selected. Follow its line back to the next name.
    solution: [select mailer]
    done: |
      `orders` is a topic: `shop` records that there is an order, and continues.
      The solid lines are calls: the caller waits for the reply.
  - say: |
      <nextNotable> goes to the next notable event, such as a write or a charge.
      <previousNotable> goes back, and <tip> to the end of the run. Watch each box
      wait for its trigger. The customer waits until `web` has its answer.
    task: Press <nextNotable> until all work on the order is done.
    begin: [run calm]
    goal: web.finished >= 1
    ask: Which program does its work only after `web` has its answer?
    choices:
      - wrong: "`stock`"
        because: "`shop` waits for `stock` before it replies."
      - wrong: "`pay`"
        because: The card is charged before `web` has its answer.
      - right: "`mailer`"
    answer: [mailer, the mailer, email, mail]
    hints:
      - The list of events is the trace of this run, from top to bottom.
      - Press <nextNotable> a few times, and watch when `web` stops waiting.
      - Press <tip> for the end of the run, and read the last lines of the events.
    solution: ["until web.finished >= 1"]
    done: |
      The customer has the answer after 52 ms. The email is sent 300 ms later, and
      nothing waits for it.
  - say: |
      What if `mailer` crashes for one second, before the order arrives? <faultMenu>
      lists the faults of the selected box.
    task: Guess, crash `mailer` (<faultMenu> <crash>), and go to the end (<tip>).
    guess: true
    begin: [run calm, select mailer]
    goal: struck(crash, mailer) and web.finished >= 1 and times(email) >= 1
    dead_end:
      when: struck(crash, mailer) and ended and times(email) = 0
      say: After a permanent crash the email is never sent. Choose the crash that ends after 1s.
      way: ["fault {crash: mailer, restart: never}", go end]
    ask_first: true
    ask: What will the customer get?
    choices:
      - wrong: an error
        because: "`shop` does not wait for `mailer`."
      - wrong: a reply, but no email
        because: The topic keeps the order until `mailer` is back.
      - right: a reply and the email
    hints:
      - <faultMenu> injects a fault into the selected box.
      - Choose the crash that ends after 1s.
      - Press <faultMenu>, then <crash>, then <tip>.
    solution: [select mailer, "fault {crash: mailer}", go end]
    done: |
      The customer noticed nothing, and the email was still sent. The topic had
      stored the order, and redelivered it until `mailer` had processed it.
  - say: |
      The same fault in another box: what if `pay` is down for a second?
    task: Guess, crash `pay` (<faultMenu> <crash>), and go to the end (<tip>).
    guess: true
    begin: [run calm, select pay]
    goal: struck(crash, pay) and seen(ORPHAN) >= 1
    dead_end:
      when: struck(crash, pay) and web.finished >= 1
      say: Too late, `pay` had done its work. Crash it at step 0, before the order comes.
      way: [go end, "fault {crash: pay}", step 2]
    ask_first: true
    ask: Which programs must be up for an order to succeed?
    choices:
      - wrong: only `shop`
        because: "`shop` was up in this run, and the order failed."
      - right: "`shop`, `stock` and `pay`"
      - wrong: "`shop`, `stock`, `pay` and `mailer`"
        because: "`mailer` was down in the last step, and the customer noticed nothing."
    answer: ["shop, stock, pay", "web, shop, stock, pay", "shop, stock, pay, orders", "web, shop, stock, pay, orders"]
    hints:
      - Do the same as with `mailer`, on another box.
      - Crash `pay` at step 0, and read the end of the events.
      - Press <faultMenu>, then <crash>, then <tip>. Solid lines are what the customer waits for.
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
