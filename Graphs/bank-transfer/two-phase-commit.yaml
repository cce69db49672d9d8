# Design (b): two-phase commit. Each bank locks the account and votes; then the coordinator decides for both.
name: two-phase-commit
summary: Bank transfer by two-phase commit. Both banks end alike, but stay locked while the coordinator is down.
horizon: 1h                             # locks that are still held by then count as stuck
nodes:
  app: {kind: client, do: [{call: coordinator, timeout: 5s, retry: 2}]}
  coordinator:
    team: payments
    work: durable                       # its decision log: without one, the locks could never be released
    do:
      # No vote within the retries means abort: so far every bank can still roll back.
      - {call: giver.prepare, timeout: 2s, retry: 5, undo: {call: giver.rollback}}
      - {call: taker.prepare, timeout: 2s, retry: 5, undo: {call: taker.rollback}}
      # The commit point. From here on the coordinator retries, however long a bank is down.
      - {call: giver.commit, timeout: 2s, retry: forever}
      - {call: taker.commit, timeout: 2s, retry: forever}
  giver:
    team: bank_a
    handlers:
      prepare: [{write: giver_locked, key: transfer_id}]
      commit: [{write: debited, key: transfer_id}]
      rollback: [{write: giver_freed, key: transfer_id, cancels: giver_locked}]     # a late prepare locks nothing
  taker:
    team: bank_b
    handlers:
      prepare: [{write: taker_locked, key: transfer_id}]
      commit: [{write: credited, key: transfer_id}]
      rollback: [{write: taker_freed, key: transfer_id, cancels: taker_locked}]
workflow: {start: app, core: [coordinator, giver, taker], must_complete: true}
expect:
  once: [giver_locked, taker_locked, debited, credited]
  all_or_none: [[giver_locked, taker_locked, debited, credited]]
  rides_out: 10m

scenarios:
  calm: {result: done, outcome: []}
  the-coordinator-restarts-between-the-two:
    summary: The decision is in the coordinator's log. The second bank gets it a second later.
    faults: [{crash: coordinator, after: giver.commit}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: []
  the-coordinator-never-comes-back:
    summary: Both banks have voted and must wait. Only the recovery, which restarts the coordinator, ends that.
    faults: [{crash: coordinator, after: taker.prepare, restart: never}]
    result: waiting
    effects: {giver_locked: 1, taker_locked: 1, debited: 0, credited: 0}
    outcome: [ORPHAN, SAGA, STUCK]
  the-coordinator-is-away-for-half-an-hour:
    summary: The transfer completes, but both accounts were locked for half an hour. The app got no answer.
    faults: [{crash: coordinator, after: taker.prepare, restart: 30m}]
    result: done
    effects: {debited: 1, credited: 1}
    outcome: [ORPHAN]
  the-taker-does-not-vote:
    summary: Before the decision, a timeout means abort. The sender's lock is released, and no money moved.
    faults: [{down: taker, at: 0s, for: 30m}]
    result: undone
    effects: {giver_freed: 1, debited: 0, credited: 0}
    outcome: []
  the-takers-vote-gets-lost:
    summary: The bank may hold a lock, so the rollback is retried until it is acknowledged, even across a crash.
    faults:
      - {partition: [coordinator, taker], before: taker_locked, for: 10m}
      - {crash: taker, after: taker_freed}
      - {crash: giver, after: giver_freed}
    result: undone
    effects: {taker_locked: 1, taker_freed: 1, giver_freed: 1, debited: 0}
    outcome: []
