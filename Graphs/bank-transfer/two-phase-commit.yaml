# Design (b): two-phase commit. Each bank locks the account and promises; then the coordinator decides, for both.
name: two-phase-commit
summary: Bank transfer by two-phase commit. Never half done, and locked for as long as the coordinator is away.
horizon: 1h                             # locks still held by then are judged as they stand
nodes:
  app: {kind: client, do: [{call: coordinator, timeout: 5s, retry: 2}]}
  coordinator:
    team: payments
    work: durable                       # its log of decisions: without one, nobody could ever release the locks
    do:
      # No answer within the attempts means "no": so far every bank may still roll back.
      - {call: giver.prepare, timeout: 2s, retry: 5, undo: {call: giver.rollback}}
      - {call: taker.prepare, timeout: 2s, retry: 5, undo: {call: taker.rollback}}
      # The decision. From here on there is only forward, however long a bank is away.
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

scenarios:
  calm: {outcome: []}
  the-coordinator-restarts-between-the-two:
    summary: Its log knows the decision. The second bank hears it a second later.
    faults: [{crash: coordinator, after: giver.commit}]
    outcome: []
  the-coordinator-never-comes-back:
    summary: Both banks have promised and must wait. They cannot ask each other, and no time-out of theirs may decide.
    faults: [{crash: coordinator, after: taker.prepare, restart: never}]
    outcome: [ORPHAN, SAGA, STUCK]
  the-coordinator-is-away-for-half-an-hour:
    summary: All comes right in the end. For half an hour nobody could use either account, and no code says so.
    faults: [{crash: coordinator, after: taker.prepare, restart: 30m}]
    outcome: [ORPHAN]
  the-taker-does-not-vote:
    summary: Silence is a "no" before the decision. The giver's lock is freed; nothing happened.
    faults: [{down: taker, at: 0s, for: 30m}]
    outcome: []
  the-takers-vote-gets-lost:
    summary: It may have locked, so it is told to roll back until it says that it has. Even if it dies over it.
    faults:
      - {partition: [coordinator, taker], before: taker_locked, for: 10m}
      - {crash: taker, after: taker_freed}
      - {crash: giver, after: giver_freed}
    outcome: []
