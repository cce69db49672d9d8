# A LangGraph agent answers mail and sends invitations, each after an approval, and learns from feedback.
# Modelled on langchain-ai/executive-ai-assistant at 758db71. The reading is model-labelled; see README.md.
name: as-found
summary: A mail agent with approvals that drops mail after a fault, and forgets feedback.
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
      invite: [{effect: invitation}]
      mark: [{write: mail, to: read}]
  poller:
    trigger: cron 10m
    concurrency: 1
    do:
      - scan: mail
        do:
          - {read: seen, found: [{stop: known}]}
          - {write: seen, to: found}
          - {call: assistant, timeout: 5m}
  assistant:
    kind: agent
    engine: langgraph
    on_restart: resume
    serial: {by: thread_id, busy: replace}
    concurrency: 10
    do:
      - {reply: started}
      - {call: model, retry: 2, timeout: 10m}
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
                invite_ok: [{call: mailbox.invite, timeout: 1m, on_error: ignore}]
                feedback: [{call: reflect}]
              from: outside
          draft:
            - {do: [{call: model, retry: 2, timeout: 10m}], retry: 0}
            - wait:
                draft_ok:
                  - {write: example, key: uuid}
                  - {call: mailbox.send, timeout: 1m}
                  - {call: mailbox.mark}
                  - {stop: sent}
                feedback: [{write: example, key: uuid}, {call: reflect}]
              from: outside
          done: []
      - {call: mailbox.mark}
  scheduler: {kind: agent, do: [{call: model, retry: 2, timeout: 10m}]}
  reflect:
    kind: agent
    engine: langgraph
    on_restart: resume
    concurrency: 10
    do:
      - {reply: started}
      - do: [{read: prompt, row: owner_id}, {call: model, retry: 2, timeout: 10m}, {write: prompt, row: owner_id}]
        retry: 0
  model: {kind: external, concurrency: 100, do: [{compute: think, takes: 2s}]}
expect:
  at_most_once: [answer, invitation, example]
  exclusive: []                         # the default takes a late write of `reflect` for a part of the next turn
  ends: {mail: [read]}
  implies:
    - {if: answer, then: draft_ok, always: true}
    - {if: draft_ok, then: answer}
    - {if: invitation, then: invite_ok, always: true}
    - {if: invite_ok, then: invitation}

scenarios:
  calm: {result: done, outcome: []}
  poller-crashes:
    summary: The mail is marked as seen, and its run never starts.
    faults: [{crash: poller, before: assistant}]
    result: lost
    effects: {answer: 0}
    outcome: [STUCK]
  send-times-out:
    summary: Nothing retries the graph node, so the approved answer is never sent.
    faults: [{drop: assistant -> mailbox}]
    choose: [handle, draft, draft_ok]
    result: partial
    effects: {answer: 0}
    outcome: [SAGA, STATE, STUCK]
  agent-crashes:
    summary: The resumed node stores its example again, under a new id.
    faults: [{crash: assistant, during: example}]
    choose: [handle, draft, draft_ok]
    result: done
    effects: {example: 2}
    outcome: [DUP]
  second-mail-in-a-thread:
    summary: Its run replaces that of the first mail.
    load: {count: 2, every: 1ms, same: [thread_id]}
    result: {done: 1, lost: 1}
    outcome: [STUCK]
  feedback-on-several-mails:
    summary: Several runs rewrite the owner's prompt at once, and the last write wins.
    load: {count: 10, every: 1ms, same: [owner_id]}
    result: done
    outcome: [STALE]

allow:
  - {rule: HW203, because: "a defect that this file shows; repaired uses the id of the tool call"}
  - {rule: HW212, because: "a defect that this file shows; repaired rewrites one prompt at a time"}
