# check: FAIL LOST
# The second message starts nothing, although it has effects of its own.
nodes:
  user: {kind: client, do: [{send: messages, key: message_id}]}
  bot:
    kind: agent
    work: durable
    trigger: messages
    serial: {by: thread_id, busy: join}
    do: [{effect: debit, key: message_id}, {compute: think, takes: 2s}, {effect: credit, key: message_id}]
channels:
  messages: {kind: queue, dlq: true, redrive: support}
expect: {all_or_none: [[debit, credit]]}
