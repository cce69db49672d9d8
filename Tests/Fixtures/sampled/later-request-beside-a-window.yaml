# check: FAIL DUP
# The window of a stream job that the request never reaches does not limit how late it can come.
channels: {clicks: {kind: topic}}
rows:
  seen: {by: click_id, in: job, expires: 1m}
  approval: {by: conversation_id, states: [pending, executed], initial: pending}
  lock: {by: conversation_id, states: [held], expires: 5m}
nodes:
  job: {kind: stream, trigger: clicks, do: [{write: seen, to: found}]}
  person: {kind: client, do: [{call: server, timeout: 60s}]}
  browser: {kind: client, do: [{publish: clicks}]}
  server:
    concurrency: 8
    do:
      - {write: lock, from: [missing], to: held, else: [{fail: busy}]}
      - read: approval
        is:
          pending:
            - {effect: tool}
            - {write: approval, to: executed}
      - {write: lock, to: missing}
expect:
  once: [{tool: conversation_id}]
max_outage: 1m
