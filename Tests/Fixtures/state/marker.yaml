# check: PASS
# A marker in the database lasts.
rows:
  seen: {by: order_id, states: [sent]}
channels:
  mails: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer:
    trigger: mails
    do: [{write: seen, from: [missing], to: sent, else: [{stop: known}]}, {effect: mail}]
expect:
  at_most_once: [mail]
