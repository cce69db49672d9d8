# A mail assistant with a tool loop and approvals, with its defects.
# Modelled on langchain-ai/executive-ai-assistant at 758db71, which was read and not run.
name: mail-assistant
rows:
  mail: {by: mail_id, states: [unread, read]}
  seen: {by: mail_id}
workflow: {unique: [mail_id]}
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
    do:
      - scan: mail
        do:
          - {read: seen, found: [{stop: known}]}
          - {write: seen, to: found}
          - {call: assistant, timeout: 5m}
  assistant:
    kind: agent
    engine: langgraph
    serial: {by: thread_id, busy: replace}
    concurrency: 10
    do:
      - {reply: started}
      - {call: model, retry: 2, timeout: 10m}
      - choose:
          ignore: [{call: mailbox.mark}, {stop: ignored}]
          handle: []
      - loop: 3
        by: call_id
        choose:
          find_time: [{call: scheduler}]
          invite:
            - wait:
                accept: [{call: mailbox.invite, timeout: 1m, on_error: ignore}]
                feedback: [{call: reflect}]
              from: outside
          draft:
            - {do: [{call: model, retry: 2, timeout: 10m}], retry: 0}
            - wait:
                accept:
                  - {write: example, key: uuid}
                  - {call: mailbox.send, timeout: 1m}
                  - {call: mailbox.mark}
                  - {stop: sent}
                feedback: [{write: example, key: uuid}, {call: reflect}]
              from: outside
          done: []
      - {call: mailbox.mark}
  scheduler: {kind: agent, do: [{choose: {look: [{call: model, retry: 2, timeout: 10m}], done: []}, loop: 2}]}
  reflect:
    kind: agent
    engine: langgraph
    concurrency: 10
    do:
      - {reply: started}
      - do: [{read: prompt, row: owner_id}, {call: model, retry: 2, timeout: 10m}, {write: prompt, row: owner_id}]
        retry: 0
  model: {kind: external, concurrency: 100, do: [{compute: think, takes: 2s}]}
expect:
  at_most_once: [answer, invitation, example]
  ends: {mail: [read]}
  implies:
    - {if: answer, then: accept, always: true}
    - {if: invitation, then: accept, always: true}
