# check: FAIL DUP
# A crash loses the marker.
rows:
  seen: {by: order_id, states: [sent], in: mailer, memory: true}
channels:
  mails: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer:
    trigger: mails
    do: [{write: seen, from: [missing], to: sent, else: [{stop: known}]}, {effect: mail}]
expect:
  at_most_once: [mail]
