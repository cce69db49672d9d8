# The same agent, repaired: a mail is marked as seen after its run has started, and every graph node is retried.
name: repaired
summary: A mail agent with approvals, retries and keys. An approved answer can be sent twice.
max_outage: 1h
rows:
  mail: {by: mail_id, states: [unread, read]}
  seen: {by: mail_id}
workflow:
  unique: [mail_id, thread_id, owner_id]    # keeps the search short; scenarios share a thread and an owner
nodes:
  sender: {kind: client, do: [{call: mailbox.receive}]}
  mailbox:
    kind: external
    concurrency: 10
    handlers:
      receive: [{write: mail, from: [missing], to: unread, else: []}]
      send: [{effect: answer}]
      invite: [{effect: invitation, key: call_id}]
      mark: [{write: mail, to: read}]
  poller:
    trigger: cron 10m
    concurrency: 1
    do:
      - scan: mail
        do:
          - {read: seen, found: [{stop: known}]}
          - {call: assistant, key: mail_id, timeout: 5m}
          - {write: seen, to: found}
  assistant:
    kind: agent
    engine: langgraph
    on_restart: resume
    dedup_window: forever
    serial: thread_id
    retry: forever
    timeout: 1m
    concurrency: 10
    do:
      - {reply: started}
      - {call: model, timeout: 10m}
      - weights: {handle: 19}
        choose:
          ignore: [{call: mailbox.mark}, {stop: ignored}]
          handle: []
      - loop: 2
        by: call_id
        weights: {draft: 57}
        choose:
          find_time: [{call: scheduler}]
          invite:
            - wait:
                invite_ok: [{call: mailbox.invite, key: call_id}]
                feedback: [{call: reflect, key: call_id}]
              from: outside
          draft:
            - {do: [{call: model, timeout: 10m}], retry: forever}
            - wait:
                draft_ok:
                  - {write: example, key: call_id}
                  - {call: mailbox.send}
                  - {call: mailbox.mark}
                  - {stop: sent}
                feedback: [{write: example, key: call_id}, {call: reflect, key: call_id}]
              from: outside
          done: []
      - {call: mailbox.mark}
  scheduler: {kind: agent, do: [{call: model, timeout: 30s}]}
  reflect:
    kind: agent
    engine: langgraph
    on_restart: resume
    dedup_window: forever
    serial: owner_id
    concurrency: 10
    do:
      - do: [{read: prompt, row: owner_id}, {call: model, timeout: 10m}, {write: prompt, row: owner_id, key: call_id}]
        retry: forever
  model: {kind: external, concurrency: 100, do: [{compute: think, takes: 2s}]}
expect:
  at_most_once: [answer, invitation, example]
  ends: {mail: [read]}
  implies:
    - {if: answer, then: draft_ok, always: true}
    - {if: draft_ok, then: answer}
    - {if: invitation, then: invite_ok, always: true}
    - {if: invite_ok, then: invitation}
  tolerate:
    - {anomaly: DUP, of: answer, because: "the mail provider takes no key, and two answers are better than none"}

scenarios:
  calm: {result: done, outcome: []}
  poller-crashes:
    faults: [{crash: poller, before: assistant}]
    choose: [handle, draft, draft_ok]
    result: done
    effects: {answer: 1}
    outcome: []
  send-times-out:
    faults: [{drop: assistant -> mailbox}]
    choose: [handle, draft, draft_ok]
    result: done
    effects: {answer: 1}
    outcome: []
  agent-crashes:
    faults: [{crash: assistant, during: example}]
    choose: [handle, draft, draft_ok]
    result: done
    effects: {example: 1}
    outcome: []
  second-mail-in-a-thread:
    load: {count: 2, every: 1ms, same: [thread_id]}
    result: done
    outcome: []
  feedback-on-several-mails:
    load: {count: 10, every: 1ms, same: [owner_id]}
    choose: [handle, draft, draft_ok]
    result: done
    outcome: []
