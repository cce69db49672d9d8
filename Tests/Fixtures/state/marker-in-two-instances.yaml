# check: FAIL DUP
# Each instance has its own marker.
rows:
  seen: {by: order_id, states: [sent], in: mailer, memory: true}
channels:
  mails: {kind: queue, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{send: mails}]}
  mailer:
    trigger: mails
    instances: 2
    concurrency: 10
    do: [{write: seen, from: [missing], to: sent, else: [{stop: known}]}, {effect: mail}]
expect:
  at_most_once: [mail]
  tolerate: [{anomaly: DUP, under: [crash], because: restarts are rare}]
