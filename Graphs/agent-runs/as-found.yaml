# A person approves an agent's tool call. The server runs it in a background task, which the person can cancel.
# Modelled on letta-ai/letta at 56ba9c25. The reading is model-labelled; see README.md.
name: as-found
summary: An agent server whose runs die with their process, and which can run an approved tool twice.
max_outage: 5m
rows:
  approval: {by: conversation_id, states: [pending, executed, denied], initial: pending}   # the last message
  lock: {by: conversation_id, states: [held], expires: 5m}    # in Redis, and never renewed
  seen: {by: token, states: [mapped], expires: 3h}            # in Redis: the run of a request's token
  run: {by: token, states: [created, running, completed, failed, cancelled]}
workflow:
  core: [server, sandbox, model, billing]
  unique: [token, conversation_id]      # keeps the search short; a scenario has two approvals for one call
nodes:
  person:
    kind: client
    do:
      - {call: server.approve, timeout: 60s, retry: 2}
      - weights: {keep: 9, regret: 1}
        choose:
          keep: []
          regret: [{wait: 10s}, {call: server.cancel, timeout: 60s}]      # while the tool runs
  server:
    instances: 2
    concurrency: 8
    handlers:
      approve:                          # services/streaming_service.py
        - {read: seen, is: {mapped: [{stop: attached}]}}
        - {write: lock, from: [missing], to: held, else: [{fail: busy, retry: true}]}
        - {write: run, to: created}
        - {write: seen, to: mapped}
        - await: false                  # the run, in agents/letta_agent_v3.py
          do:
            - read: approval
              is: {pending: [{call: sandbox, timeout: 180s, on_error: ignore}, {write: approval, to: executed}]}
            - {read: run, is: {cancelled: [{write: lock, to: missing}, {stop: cancelled}]}}
            - {call: model, timeout: 60s}
            - {write: step}
            - {call: billing, timeout: 10s, on_error: ignore}
            - {write: answer}
            - {write: cursor}           # groups/sleeptime_multi_agent_v4.py
            - await: false              # the memory agent
              do: [{call: model, timeout: 60s}, {write: memory}]
            - {write: run, to: completed}
            # The lock is released twice, whoever holds it.
            - {write: lock, to: missing}
            - {write: lock, to: missing}
          on_error: [{write: run, to: failed}, {write: lock, to: missing}]
        - {read: run, is: {created: [{write: run, to: running}]}}
      cancel:                           # services/run_manager.py
        - read: run
          is: {completed: &over [{stop: finished}], failed: *over, cancelled: *over}
          missing: [{fail: no active run}]
        - read: approval
          is:
            pending:
              - {write: run, to: cancelled}
              - {write: lock, to: missing}
              - {write: approval, to: denied}
              - {stop: denied}
        - {write: run, to: cancelled}
        - {write: lock, to: missing}
  sandbox: {kind: external, do: [{compute: work, takes: 20s}, {effect: tool}]}
  model: {kind: external, do: [{compute: tokens, takes: 5s}]}
  billing: {kind: external, do: [{effect: usage}]}
expect:
  once: [{tool: conversation_id}, {usage: token}]
  all_or_none: [[step, usage], [usage, answer], [cursor, memory]]
  ends: {run: [completed, failed, cancelled]}
  implies: [{if: {approval: denied}, not: tool}]

scenarios:
  calm: {choose: [keep], result: done, outcome: []}
  crash-during-the-tool:
    summary: The task dies with its process. The run stays `running`, and the person gets no answer.
    faults: [{crash: server, at: 10s}]
    choose: [keep]
    result: partial
    effects: {tool: 1, answer: 0}
    outcome: [ORPHAN, STUCK]
  approved-again:
    summary: After that crash the approval is still pending. The lock expires, and a second approval repeats the tool.
    load: {count: 2, every: 6m, same: [conversation_id]}
    faults: [{crash: server, at: 10s}]
    choose: [keep]
    result: {done: 1, partial: 1}
    effects: {tool: 2}
    outcome: [DUP, ORPHAN, STUCK]
  cancel-during-the-tool:
    summary: The cancellation stores a denial while the tool runs, and the task overwrites it.
    choose: [regret]
    result: done
    effects: {tool: 1}
    outcome: [STALE]
  cancel-meets-the-result:
    summary: The denial is stored last, so the conversation says that the tool never ran.
    faults: [{hold: server, before: cancel/approval-2, until: answer}]
    choose: [regret]
    result: done
    outcome: [STALE, STATE]
  crash-before-the-usage:
    summary: The step is stored, and its usage is never reported.
    faults: [{crash: server, after: step}]
    choose: [keep]
    result: partial
    outcome: [PARTIAL, SAGA, STUCK]
  billing-is-down:
    summary: The usage is reported once, and the error is only logged.
    faults: [{down: billing, for: 1m}]
    choose: [keep]
    result: partial
    effects: {answer: 1, usage: 0}
    outcome: [LOST, SAGA]
  crash-during-the-memory-task:
    summary: The cursor has passed the answer, and the task that should remember it is gone.
    faults: [{crash: server, at: 27s}]
    choose: [keep]
    result: partial
    effects: {cursor: 1, memory: 0}
    outcome: [LOST, SAGA]

allow:
  - {rule: HW212, because: "a defect that this file shows; repaired has conditional writes"}
  - {rule: HW403, because: "a defect that this file shows; repaired has an outbox"}
