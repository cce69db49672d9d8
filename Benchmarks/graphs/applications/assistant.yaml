# A mail assistant with a tool loop and approvals, with its defects.
name: mail-assistant
rows:
  mail: {by: mail_id, states: [unread, read]}
  seen: {by: mail_id}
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
    concurrency: 10
    do:
      - {reply: started}
      - {call: model, retry: 2, timeout: 10m}
      - choose:
          ignore: [{call: mailbox.mark}, {stop: ignored}]
          handle: []
      - loop: 3
        choose:
          find_time: [{call: scheduler}]
          invite:
            - {call: owner, await: false}
            - {checkpoint: ask}
            - {wait: verdict}
            - choose:
                accept: [{call: mailbox.invite, timeout: 1m, on_error: ignore}]
                feedback: [{call: reflect}]
          draft:
            - {call: model, retry: 2, timeout: 10m}
            - {call: owner, await: false}
            - {checkpoint: ask}
            - {wait: verdict}
            - {write: example, key: uuid}
            - choose:
                accept: [{call: mailbox.send, timeout: 1m}, {call: mailbox.mark}, {stop: sent}]
                feedback: [{call: reflect}]
          done: []
      - {call: mailbox.mark}
  scheduler: {kind: agent, do: [{choose: {look: [{call: model, retry: 2, timeout: 10m}], done: []}, loop: 2}]}
  reflect:
    kind: agent
    engine: langgraph
    concurrency: 10
    do: [{reply: started}, {read: prompt, row: owner_id}, {call: model, retry: 2, timeout: 10m}, {write: prompt, row: owner_id}]
  owner: {kind: external, do: [{wait: 1h}, {signal: verdict}]}
  model: {kind: external, latency: 2s, concurrency: 100}
expect:
  at_most_once: [answer, invitation, example]
  ends: {mail: [read]}
