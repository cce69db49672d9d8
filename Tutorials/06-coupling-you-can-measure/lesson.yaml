title: "Coupling you can measure: availability and blast radius"
summary: Which services must be up together, how far an outage spreads, and what one queue changes.
about: [temporal coupling, availability, blast radius, synchronous, asynchronous, lag, queue]
minutes: 15
needs: [reliable-trigger, progressable-work]
design: one-after-the-other.yaml
steps:
  - say: |
      Five programs sell teapots, and each of them waits for the next one. Four of
      them are servers that are up 99 % of the time. That sounds good: one
      hundredth is three and a half days a year.

      <overlay> opens the view Coupling. It takes each server down
      in the simulator. Select `web` and read which nodes must be up.
    task: Show the coupling, and find out what must be up for `web` to get a reply.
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
      The last one in the chain sends the emails. It is the least important box of
      all. Select it while the coupling is shown, and see what fails with it.

      Then do it yourself. Take `mailer` down before the order arrives, and
      see what the customer gets.
    task: Take `mailer` down at step 0, and go to the end of the run.
    view: coupling
    begin: [run calm, go start]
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
      - Select `mailer`, take it down, go to the end. Every box marks the step that failed.
      - Press <nextPlace> until `mailer` is selected, then <faultMenu>, <refuse>, <tip>. Count the boxes with a ✗, or with `1 failed`.
    solution: [select mailer, "fault {down: mailer, for: 10s}", go end]
    done: |
      A mail server is down for ten seconds, and the shop is closed. And look at
      `pay`: the card was charged before the failure showed. This is the blast
      radius, as the view Coupling showed it. <matrix> shows all outages at once.
  - say: |
      Ask of every line: must the customer wait for this? For the charge, yes. For
      the invoice and its email, no.

      So cut the chain there. `pay` sends a message to a queue, and `invoice`
      consumes it. Apply the edit, and show the coupling again. What must be up
      for `web` now?
    task: Put the queue `invoices` between `pay` and `invoice`, and show the coupling.
    view: graph
    edit: cut-in-two.yaml
    begin: [run calm, go start]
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
      The mail server is unchanged. It goes down as often as before. Take it out
      of service once more.

      Where is the failure now?
    task: Take `mailer` down at step 0 again, and go to the end of the run.
    view: graph
    guess: true
    begin: [run calm, go start]
    goal: struck(any, mailer) and web.finished >= 1 and invoices.delivered >= 2 and times(email) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: This time nothing had to wait. Break `mailer` at step 0, and only for a while.
      way: [go end, "fault {down: mailer, for: 10s}", go end]
    ask: How many seconds after the order does the customer get the mail?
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
      - Press <nextPlace> until `mailer` is selected, then <faultMenu>, <refuse>, <tip>. The last lines have the times.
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
