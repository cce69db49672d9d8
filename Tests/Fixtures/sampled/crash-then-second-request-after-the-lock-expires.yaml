# check: FAIL DUP
# The server crashes after the tool ran. The lock expires, and the person approves again.
rows:
  approval: {by: conversation_id, states: [pending, executed], initial: pending}
  lock: {by: conversation_id, states: [held], expires: 5m}
nodes:
  person: {kind: client, do: [{call: server, timeout: 60s}]}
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
