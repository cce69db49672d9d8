title: "A trigger that comes back: queues and acknowledgements"
summary: Lose an email, save it with a queue, and lose it again with one line.
about: [queue, acknowledgement, durable, LOST, fire and forget, at least once]
minutes: 10
needs: [see-the-graph, break-it]
design: order-mail.yaml
steps:
  - say: |
      An order must not wait for the mail server. So `shop` asks `mailer` to send
      the email, does not wait for an answer, and tells the customer "thank you".

      `mailer` needs 200 ms for an email. If you deploy a new version during those
      200 ms, the old process stops as if it had crashed.

      Before you crash it, read the last row of the map: `Only in memory`.
    task: Crash `mailer` while it works on the mail, and go to the end of the run.
    begin: [run calm, go start]
    goal: struck(crash, mailer) and seen(LOST) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: The email was already sent. Crash `mailer` after it `begins work` and before it `performs email`.
      way: [go end, "fault {crash: mailer}", go end]
    ask: Who will notice, and resend the email?
    choices:
      - wrong: "`shop`"
        because: "`shop` did not wait for an answer, so it cannot miss one."
      - wrong: "`mailer`, after its restart"
        because: The request was only in its memory, and the crash erased that.
      - right: nobody
    answer: [nobody, no one, none, noone, nothing]
    hints:
      - Select `mailer`. <nextChange> goes to the next step in which something happens to it.
      - Stop where `mailer` begins work. <faultMenu> has the crash, <tip> the end.
      - At the start press <nextPlace> until `mailer` is selected, then <nextChange>, <faultMenu>, <crash>, <tip>.
    solution: [select mailer, until mailer.running = 1, "fault {crash: mailer}", go end]
    done: |
      `shop` did its part, `mailer` has forgotten the request, and no log has an
      error. The request lived in the memory of one process: `LOST`.
  - say: |
      Store the request somewhere durable. Instead of calling `mailer`, `shop`
      puts a message into a queue, and `mailer` takes its work from there.

      Two lines of the file change. Apply the edit, and look at the drawing.
    task: Apply the edit, so that `mailer` gets its work from the queue `mails`.
    edit: with-a-queue.yaml
    begin: [run calm, go start]
    goal: trigger(mailer) = queue and kind(mails) = queue
    hints:
      - The lines with `-` go, and the lines with `+` take their place.
      - A name that is first used by `send` is a queue; nothing else has to be declared.
      - Apply the edit, or press <editSource> and change both lines yourself.
    solution: [apply]
    done: |
      The double line is a queue. It has its own log, replicated on three
      machines, and `shop` continues only when the message is stored.
  - say: |
      The same deploy again, in the middle of the same mail. The last row of the
      map now says `Stored in mails`. What do you expect this time?
    task: Crash `mailer` while it works on the mail, and go to the end of the run.
    guess: true
    begin: [run calm, go start]
    goal: struck(crash, mailer) and mails.delivered >= 2 and times(email) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: That was not mid-work. Crash `mailer` after it `begins work`, with a restart after 1s.
      way: ["fault {crash: mailer, restart: never}", go end]
    ask: How many seconds after the first delivery does `mails` redeliver the message?
    choices:
      - wrong: 1 second
        because: "`mailer` is back after a second, but the queue does not know that it was gone."
      - right: 30 seconds
      - wrong: never
        because: "`mailer` did not acknowledge the message, so the queue still has it."
    value: 30
    within: 1
    hints:
      - Do the same as before. Only the outcome differs.
      - Compare the times of `delivers web-1 to mailer` and of `delivery 2`.
      - At the start press <nextPlace> until `mailer` is selected, then <nextChange>, <faultMenu>, <crash>, <tip>.
    solution: [select mailer, until mailer.running = 1, "fault {crash: mailer}", go end]
    done: |
      The queue leases a message for 30 seconds. If the consumer does not
      acknowledge it in that time, the queue assumes that it has crashed and
      redelivers the message. That is a reliable trigger.
  - say: |
      A colleague thinks that 30 seconds is too long, and that the queue holds too
      many unacknowledged messages. One line changes that: with `ack: before`,
      `mailer` acknowledges a message as soon as it arrives, and then does the
      work.

      The queue is as durable as before, and all tests are green. But watch where
      the map says the request is while `mailer` works.
    task: "Add `ack: before` to `mailer`, and crash it in the middle of the mail."
    edit: done-too-early.yaml
    begin: [run calm, go start]
    goal: trigger(mailer) = queue and struck(crash, mailer) and seen(LOST) >= 1
    dead_end:
      when: struck(any, mailer) and ended and times(email) >= 1
      say: "This mail went out. Is `ack: before` in the file? Then crash `mailer` between `begins work` and `performs email`."
      way: [select mailer, until mailer.running = 1, "fault {crash: mailer}", go end]
    ask: Is the message acknowledged before or after `mailer` begins work?
    choices:
      - right: before
      - wrong: after
        because: Then the queue would have redelivered the message, as in the last step.
    answer: [before, earlier, before it]
    hints:
      - Apply the edit first. The run then starts over.
      - "Then it is the same crash: wait until `mailer` begins work."
      - Apply the edit. Press <nextPlace> until `mailer` is selected, then <nextChange>, <faultMenu>, <crash>, <tip>.
    solution: [apply, until mailer.running = 1, "fault {crash: mailer}", go end]
    done: |
      Three machines stored the message, and one early acknowledgement lost it.
      `headway lint` finds that line without running anything: HW102.
aha: A queue keeps your work until you acknowledge it. Acknowledge too early, and it is no safer than a call.
read:
  - {explain: reliable trigger}
  - {explain: HW102}
  - {explain: LOST}
  - {source: "Gregor Hohpe and Bobby Woolf, Enterprise Integration Patterns, 2003", for: guaranteed delivery and other promises of channels}
