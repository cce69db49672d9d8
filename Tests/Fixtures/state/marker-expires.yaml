# check: FAIL DUP
# A redelivery after a long outage finds no marker.
rows:
  seen: {by: order_id, states: [sent], expires: 3d}
channels:
  mails: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer:
    trigger: mails
    do: [{write: seen, from: [missing], to: sent, else: [{stop: known}]}, {effect: mail}]
expect:
  at_most_once: [mail]
workflow: {unique: [order_id]}
