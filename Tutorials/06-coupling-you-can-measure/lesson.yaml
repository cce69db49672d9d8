title: "Coupling you can measure: availability and blast radius"
summary: Which services must be up together, how far an outage spreads, and what one queue changes.
about: [temporal coupling, availability, blast radius, synchronous, asynchronous, lag, queue]
minutes: 15
needs: [reliable-trigger, progressable-work]
design: one-after-the-other.yaml
steps:
  - say: |
      Five programs sell teapots, and each waits for the next. Four are servers
      that are up 99 % of the time: each is down 3.65 days a year.

      The view Coupling takes each server down in the simulator.
    task: Show the coupling (<overlay>), and read what must be up for `web`.
    view: graph
    begin: [run calm, go start, select web]
    goal: viewed(coupling)
    ask: Roughly how many days a year is the shop unavailable?
    choices:
      - wrong: 3.65 days
        because: That is one server. The sale needs all four, and their outages add up.
      - wrong: 7.3 days
        because: That is two servers. Count the ones that must be up.
      - right: 14.5 days
    value: 14.5
    within: 0.7
    hints:
      - The view marks every box that must be up. An outage of any one stops the sale.
      - Small outages of independent programs add up. Each of the four adds 3.65 days.
      - "Press <overlay>. Four programs must be up: 0.99 x 0.99 x 0.99 x 0.99 is 0.96, and 4 % of a year are 14 days."
    solution: [select web, show coupling]
    done: |
      Two weeks, with four good servers. In a chain of synchronous calls, the
      availabilities multiply. `headway coupling` prints it:
      `availability 96.06%`.
  - say: |
      `mailer` is the last in the chain, and the least important. The map shows
      what fails with it. Try it before the order arrives.
    task: Take `mailer` down (<faultMenu> <refuse>), and go to the end (<tip>).
    view: coupling
    begin: [run calm, go start, select mailer]
    goal: struck(any, mailer) and web.finished = 0 and seen(ORPHAN, web) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: Nothing happened, because the email was already sent. Break `mailer` at step 0.
      way: [go end, "fault {down: mailer, for: 10s}", go end]
    ask: How many programs have failed, although they had no fault themselves?
    choices:
      - wrong: one program
        because: "`invoice` fails first, and each caller that waits for it fails as well."
      - wrong: no program
        because: "`web` got an error, and there was no fault in `web`."
      - right: four programs
    answer: ["4", four, "4 programs", four programs, all four, "web, shop, pay, invoice"]
    hints:
      - <faultMenu> has more than crashes. `down` refuses all work for a while.
      - Take `mailer` down, and go to the end. The map marks every box that fails.
      - Press <faultMenu>, <refuse>, <tip>. Count the boxes that say `fails`.
    solution: [select mailer, "fault {down: mailer, for: 10s}", go end]
    done: |
      A mail server is down for ten seconds, and the order fails after the card
      was charged. The boxes that fail with `mailer` are its blast radius.
      <matrix> shows all outages at once.
  - say: |
      The customer must wait for the charge, but not for the invoice. So cut the
      chain there: `pay` sends to a queue, and `invoice` consumes it.
    task: Apply the edit (`A`), and show what must be up for `web` (<overlay>).
    view: graph
    edit: cut-in-two.yaml
    begin: [run calm, go start, select web]
    goal: trigger(invoice) = queue and kind(invoices) = queue and metric(M1, shop) <= 1 and viewed(coupling)
    ask: And now, how many days a year is the shop unavailable?
    choices:
      - wrong: 3.65 days
        because: "`web` still waits for `pay` as well as for `shop`."
      - right: 7.3 days
      - wrong: 14.5 days
        because: "`invoice` and `mailer` may be down now, and the sale still succeeds."
    value: 7.3
    within: 0.5
    hints:
      - Apply the edit first. The run then starts over.
      - After that the answer to `web` needs two programs. Each of them adds 3.65 days.
      - "Apply the edit. Press <overlay>, and count: `shop` and `pay`, 2 x 3.65 days."
    solution: [apply, select web, show coupling]
    done: |
      Half of the outages are gone, and no server has become any better. Fewer
      services have to be up at the same time; nothing else has changed.
  - say: |
      The mail server is unchanged, and goes down for ten seconds again.
    task: Guess, take `mailer` down (<faultMenu> <refuse>), and go to the end (<tip>).
    view: graph
    guess: true
    begin: [run calm, go start, select mailer]
    goal: struck(any, mailer) and web.finished >= 1 and invoices.delivered >= 2 and times(email) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: This time nothing had to wait. Break `mailer` at step 0, and only for a while.
      way: [go end, "fault {down: mailer, for: 10s}", go end]
    ask_first: true
    ask: How long after the order will the customer get the mail?
    choices:
      - wrong: 10 seconds
        because: "`mailer` is back by then, but the queue redelivers only when the lease has expired."
      - right: 30 seconds
      - wrong: never
        because: The queue kept the message, and `performs email` is in the events.
    value: 30
    within: 1
    hints:
      - It is the same outage. Only the last events differ.
      - Compare the time at which `web` has its answer with that of `performs email`.
      - Press <faultMenu>, <refuse>, <tip>. The last lines have the times.
    solution: [select mailer, "fault {down: mailer, for: 10s}", go end]
    done: |
      The outage is as long as before. The customer has a teapot and a mail that
      came half a minute late, and you have a queue that had a backlog for a
      while. Put your alert on that backlog.
aha: A queue does not remove an outage. It turns an error for your customer into a delay for you.
read:
  - {explain: M1}
  - {explain: M3}
  - {explain: M5}
  - {source: "Jack Vanlightly, Coordinated Progress, part 3: Coupling, Synchrony and Complexity, 2025", for: what synchronous calls couple}
  - {source: "Michael Nygard, Release It!, 2nd edition 2018", for: how failures spread from one system to the next}
