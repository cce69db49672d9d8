# Why was email done twice?
# mailer performs email
# mailer writes sent
# mailer crashes
# sent expires after 10s
# the 30s lease expires and mails redelivers
# mailer finds no row in sent
# mailer performs email again (no key)
rows: {sent: {by: order_id, expires: 10s}}
channels: {mails: {kind: queue, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer: {trigger: mails, do: [{read: sent, found: [{stop: known}]}, {effect: email}, {write: sent}]}
expect: {once: [email]}
scenarios: {story: {faults: [{crash: mailer, after: work}]}}
