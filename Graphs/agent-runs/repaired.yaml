# The same server, repaired. A run claims the approval before it starts the tool, and commits its answer with the
# follow-up work. A sweep closes what a crash leaves open.
name: repaired
summary: An agent server that claims an approval, has an outbox, and sweeps dead runs.
max_outage: 5m
rows:
  approval: {by: conversation_id, states: [pending, claimed, executed, unknown, denied], initial: pending}
  lock: {by: conversation_id, states: [held], expires: 5m}
  run: {by: token, states: [running, completed, failed, cancelled]}
workflow:
  core: [server, sandbox, model, billing, usage_relay, memory_agent]
  unique: [token, conversation_id]      # keeps the search short; a scenario has two approvals for one call
channels:
  usage_events: {kind: queue, dlq: true, redrive: billing}
  memory_jobs: {kind: queue, lease: 2m, dlq: true, redrive: agents}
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
      approve:
        - {write: lock, from: [missing], to: held, else: [{fail: busy, retry: true}]}
        - {write: run, from: [missing], to: running, else: [{write: lock, to: missing}, {stop: attached}]}
        - await: false
          do:
            - {write: approval, from: [pending], to: claimed, else: [{fail: not pending}]}
            - {call: sandbox, timeout: 180s}
            - {write: approval, from: [claimed, unknown], to: executed, else: []}
            - {read: run, is: {cancelled: [{fail: cancelled}]}}
            - {call: model, timeout: 60s}
            - tx:
                - {write: run, from: [running], to: completed, else: []}
                - {write: step}
                - {write: answer}
                - {write: cursor}
                - {send: usage_events}
                - {send: memory_jobs}
              dedup: false
            - {write: lock, to: missing}
          on_error:
            - {write: run, from: [running], to: failed, else: []}
            - {write: lock, to: missing}
      cancel:
        - {write: run, from: [running], to: cancelled, else: [{stop: no active run}]}
        - {write: approval, from: [pending], to: denied, else: []}
  reaper:
    trigger: every 5m
    concurrency: 1
    do:
      - {scan: run, in: [running], older: 15m, do: [{write: run, from: [running], to: failed, else: []}]}
      - {scan: approval, in: [claimed], older: 15m, do: [{write: approval, from: [claimed], to: unknown, else: []}]}
  usage_relay: {instances: 2, trigger: usage_events, do: [{call: billing, timeout: 10s}]}
  memory_agent:
    trigger: memory_jobs
    instances: 2
    concurrency: 8
    do: [{call: model, timeout: 60s}, {write: memory, key: token}]
  sandbox: {kind: external, do: [{compute: work, takes: 20s}, {effect: tool}]}
  model: {kind: external, do: [{compute: tokens, takes: 5s}]}
  billing: {kind: external, do: [{effect: usage, key: token}]}
expect:
  once: []
  at_most_once: [{tool: conversation_id}, {usage: token}]
  all_or_none: [[step, usage], [usage, answer], [cursor, memory]]
  ends: {run: [completed, failed, cancelled], approval: [pending, executed, unknown, denied]}
  implies:
    - {if: {approval: denied}, not: tool}
    - {if: {approval: executed}, then: tool}
    - {if: {run: completed}, then: answer}
  tolerate:
    - {anomaly: DUP, of: tool, under: [duplicate], because: no proxy repeats a call to the sandbox}

scenarios:
  calm: {choose: [keep], result: done, outcome: []}
  crash-during-the-tool:
    faults: [{crash: server, at: 10s}]
    choose: [keep]
    result: partial
    effects: {tool: 1, answer: 0}
  approved-again:
    load: {count: 2, every: 6m, same: [conversation_id]}
    faults: [{crash: server, at: 10s}]
    choose: [keep]
    result: {failed: 1, partial: 1}
    effects: {tool: 1}
  cancel-during-the-tool:
    choose: [regret]
    result: partial
    effects: {tool: 1}
    outcome: []
  cancel-meets-the-result:
    faults: [{hold: server, before: cancel/approval, until: approval-2}]
    choose: [regret]
    result: partial
    outcome: []
  crash-before-the-usage:
    faults: [{crash: server, after: tx}]
    choose: [keep]
    result: partial
    outcome: []
  billing-is-down:
    faults: [{down: billing, for: 1m}]
    choose: [keep]
    result: done
    effects: {answer: 1, usage: 1}
    outcome: []
  crash-during-the-memory-task:
    faults: [{crash: server, at: 27s}]
    choose: [keep]
    result: done
    effects: {cursor: 1, memory: 1}
    outcome: []

allow:
  - {rule: HW403, on: cursor, because: the memory job is retried and then redriven}
