title: "A trigger that comes back: queues and acknowledgements"
summary: Lose an email, save it with a queue, and lose it again with one line.
about: [queue, acknowledgement, durable, LOST, fire and forget, at least once]
minutes: 10
needs: [see-the-graph, break-it]
design: order-mail.yaml
steps:
  - say: |
      `shop` asks `mailer` to send an email, and does not wait. `mailer` needs 200
      ms. A deploy in that time stops it as if it had crashed.

      Once `mailer` has begun, the map's last row says `Only in memory`.
    task: Let `mailer` begin (<nextChange>), crash it (<faultMenu> <crash>), and go to the end (<tip>).
    begin: [run calm, go start, select mailer]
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
      - <nextChange> goes to the next event of the selected box.
      - Stop where `mailer` begins work. <faultMenu> has the crash, <tip> the end.
      - At the start press <nextChange>, <faultMenu>, <crash>, <tip>.
    solution: [select mailer, until mailer.running = 1, "fault {crash: mailer}", go end]
    done: |
      `shop` did its part, `mailer` has forgotten the request, and no log has an
      error. The request lived in the memory of one process: `LOST`.
  - say: |
      Store the request somewhere durable: `shop` puts a message into a queue, and
      `mailer` takes its work from there.
    task: Apply the edit (`A`), so that `mailer` reads the queue `mails`.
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
      The same deploy again. Once `mailer` has begun, the map's last row now says
      `Stored in mails`.
    task: Guess. Let `mailer` begin (<nextChange>), crash it (<faultMenu> <crash>), and go to the end (<tip>).
    guess: true
    begin: [run calm, go start, select mailer]
    goal: struck(crash, mailer) and mails.delivered >= 2 and times(email) >= 1
    dead_end:
      when: struck(any, mailer) and ended
      say: That was not mid-work. Crash `mailer` after it `begins work`, with a restart after 1s.
      way: ["fault {crash: mailer, restart: never}", go end]
    ask_first: true
    ask: How long after the first delivery will `mails` deliver again?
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
      - At the start press <nextChange>, <faultMenu>, <crash>, <tip>.
    solution: [select mailer, until mailer.running = 1, "fault {crash: mailer}", go end]
    done: |
      The queue leases a message for 30 seconds. If the consumer does not
      acknowledge it in that time, the queue assumes that it has crashed and
      redelivers the message. That is a reliable trigger.
  - say: |
      A colleague wants fewer unacknowledged messages. With `ack: before`,
      `mailer` acknowledges a message on arrival, and then does the work. The
      queue is as durable as before, but watch the map's last row.
    task: Apply the edit (`A`), let `mailer` begin (<nextChange> <nextChange>), crash it (<faultMenu> <crash>), press <tip>.
    edit: done-too-early.yaml
    begin: [run calm, go start, select mailer]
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
      - Apply the edit. Press <nextChange> twice, <faultMenu>, <crash>, <tip>.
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
