# check: PASS
# The second message starts nothing, and no expectation requires its effects.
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
expect: {at_most_once: [debit, credit], all_or_none: [[debit, credit]]}
