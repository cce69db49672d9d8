# Why was email done twice?
# mailer performs email
# mailer writes sent in its memory
# mailer crashes
# mailer loses sent with its memory
# the 30s lease expires and mails redelivers
# mailer finds no row in sent in its memory
# mailer performs email again (no key)
rows: {sent: {by: order_id, in: mailer, memory: true}}
channels: {mails: {kind: queue, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer: {trigger: mails, do: [{read: sent, found: [{stop: known}]}, {effect: email}, {write: sent}]}
expect: {once: [email]}
scenarios: {story: {faults: [{crash: mailer, after: work}]}}
