# Model-written from the source of letta-ai/letta at 56ba9c25, which was read and not run.
name: agent-runs
# A person approves a pending tool call. The server runs it in a background task, which can be cancelled.
rows:
  approval: {by: conversation_id, states: [pending, executed, denied], initial: pending}  # the last message in context
  lock: {by: conversation_id, states: [held], expires: 5m}    # Redis, SET NX with a TTL
  seen: {by: otid, states: [mapped], expires: 3h}             # Redis, request token to run id
  run: {by: otid, states: [created, running, completed, failed, cancelled]}
nodes:
  person:
    kind: client
    handlers:
      approve: [{call: server.approve, timeout: 60s, retry: 2}]
      cancel: [{call: server.cancel, timeout: 60s}]
  server:
    instances: 2
    concurrency: 8
    handlers:
      approve:                                                # streaming_service.py:196
        - {read: seen, is: {mapped: [{stop: attached}]}}
        - {write: lock, from: [missing], to: held, else: [{fail: busy, retry: true}]}
        - {write: run, to: created}
        - {write: seen, to: mapped}
        - {call: server.task, await: false}
        - {read: run, is: {created: [{write: run, to: running}]}}
      task:                                                   # letta_agent_v3.py:444
        - do:
            - read: approval
              is:
                pending:
                  - {call: sandbox, timeout: 180s, on_error: ignore}
                  - {write: approval, to: executed}
            - {read: run, is: {cancelled: [{write: lock, to: missing}, {stop: cancelled}]}}
            - {call: model, timeout: 60s}
            - {write: step}
            - {call: billing, timeout: 10s, on_error: ignore}
            - {write: answer}
          on_error:
            - {write: run, to: failed}
            - {write: lock, to: missing}
            - {stop: failed}
        - {write: cursor}                                     # sleeptime_multi_agent_v4.py:152
        - {call: memory_agent, await: false}
        - {write: run, to: completed}
        - {write: lock, to: missing}
        - {write: lock, to: missing}                          # redis_stream_manager.py:415
      cancel:                                                 # run_manager.py:619
        - read: run
          is:
            completed: [{stop: finished}]
            failed: [{stop: finished}]
            cancelled: [{stop: finished}]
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
  memory_agent:
    concurrency: 8
    do: [{call: model, timeout: 60s}, {write: memory}]
  sandbox: {kind: external, do: [{compute: work, takes: 20s}, {effect: tool}]}
  model: {kind: external, do: [{compute: tokens, takes: 5s}]}
  billing: {kind: external, do: [{effect: usage}]}
workflow: {unique: [otid]}
expect:
  once: [{tool: conversation_id}, {usage: otid}]
  all_or_none: [[step, usage], [usage, answer], [cursor, memory]]
  ends: {run: [completed, failed, cancelled]}
  implies: [{if: {approval: denied}, not: tool}]
  tolerate:
    - {under: [duplicate], because: no proxy repeats a call and a task in the same process is not a message}
