title: "Status or workflow: sweeps and durable functions"
summary: A status column records where work stopped, and nothing resumes it.
about: [status column, state machine, job table, sweep, watchdog, durable execution]
minutes: 10
needs: [progressable-work, two-at-once]
design: status.yaml
steps:
  - say: |
      `worker` claims an order by setting its status to `charging`. Then it
      charges the card, and sets `done`. It skips an order that is already taken.

      `web` sends the same order twice, as `web-1` and `web-2`. Only one gets the
      claim. The line `order` below the boxes shows the status.
    task: Go to `[charging]` (<nextNotable>), crash `worker` (<faultMenu> <crash>), and go to the end (<tip>).
    begin: [run calm, go start, select worker]
    goal: seen(STUCK) >= 1 and struck(crash, worker) >= 1
    dead_end:
      when: struck(crash, worker) and ended and seen(STUCK) = 0
      say: The order was not in `charging` at the crash. Stop at `[charging]`.
      way: [{fault: {crash: worker}}, go end]
    hints:
      - The line `order` has the current status in brackets.
      - Stop at `[charging]`. <faultMenu> can crash `worker`.
      - <nextNotable> four times, <faultMenu>, <crash>, <tip>.
    solution: [{fault: {crash: worker, before: charge}}, go end]
    done: The message came back and found the order taken. It stays in `charging`.
  - say: |
      A sweep is a timed job that finds stuck work. Every minute, `sweeper` resets
      each order that has been `charging` for five minutes, and queues it again.
      The card is charged one event after the status becomes `[charging]`.
    task: Add the sweep. Go to the charge (<nextNotable>), crash `worker` (<faultMenu> <crash>), then <tip>.
    begin: [run calm, go start, select worker]
    edit: swept.yaml
    goal: seen(DUP, charge) >= 1
    hints:
      - The status is `charging` both before and after the charge.
      - Apply the edit, and stop where `worker` performs `charge`.
      - Apply the edit. Then <nextNotable> five times, <faultMenu>, <crash>, <tip>.
    solution: [apply, {fault: {crash: worker, after: charge}}, go end]
    done: The sweep cannot see how far the work got, so the card is charged twice.
  - say: |
      The charge needs a key. The sweep needs a guard, `from`: a slow worker may
      finish just after the scan, and the sweep would then reopen a `done` order.
    task: Add the key and the guard, and check the design (<check>).
    begin: [design swept.yaml, run calm, go start, select worker]
    edit: keyed.yaml
    goal: checked and found(DUP) = 0 and found(STALE) = 0
    hints: [The key prevents DUP., The guard prevents STALE., "Apply the edit, then press <check>."]
    solution: [apply, check]
    done: It holds. It costs a state for each step, a sweep, and a wait of five minutes.
  - say: |
      A durable function records each step in a journal, and its engine resumes
      it after a crash. It needs neither the claim nor the sweep. To see it
      resume, crash it after the charge (<nextNotable>, <faultMenu> <crash>, <tip>) first.
    task: Make `worker` durable, and check the design (<check>).
    begin: [design keyed.yaml, run calm, go start, select worker]
    edit: durable.yaml
    goal: kind(sweeper) = none and checked and found(DUP) = 0
    ask: Does the charge still need its key?
    choices:
      - right: "yes"
      - {wrong: "no", because: A crash between the charge and its journal entry repeats the charge.}
    hints: [The edit removes `sweeper`., The key stays., "Apply the edit, then press <check>."]
    solution: [apply, {fault: {crash: worker, after: charge}}, go end, check]
    done: |
      It holds too, and resumes sooner. It costs an engine to operate, a journal
      write for each step, and code that must still replay after a deploy.
aha: A status column needs a sweep, and a durable function an engine. Both repeat work, so both need keys.
read:
  - {explain: STUCK}
