# One turn of Graphs/mail-assistant, which is small enough to search in a test.
name: one-draft
max_outage: 2h
rows:
  mail: {by: mail_id, states: [unread, read], initial: unread}
  seen: {by: mail_id}
nodes:
  poller:
    trigger: cron 10m
    do:
      - scan: mail
        do:
          - {read: seen, found: [{stop: known}]}
          - {call: assistant, key: mail_id, timeout: 5m}
          - {write: seen, to: found}
  assistant:
    kind: agent
    engine: langgraph
    dedup_window: forever
    retry: forever
    timeout: 1m
    concurrency: 10
    do:
      - {reply: started}
      - {do: [{call: model, timeout: 10m}], retry: forever}
      - {wait: {accept: [{call: mailbox.send, retry: 0, on_error: ignore}], ignore: []}, from: outside, timeout: 3h}
      - {call: mailbox.mark}
  mailbox:
    kind: external
    concurrency: 10
    handlers:
      send: [{effect: answer}]
      mark: [{write: mail, to: read}]
  model: {kind: external, concurrency: 100, do: [{compute: think, takes: 2s}]}
expect:
  at_most_once: [answer]
  ends: {mail: [read]}
  implies: [{if: answer, then: accept, always: true}]
  tolerate: [{anomaly: DUP, of: answer, under: [crash, duplicate], because: the mail provider takes no key}]
