# A crash doubles the mail. Without its condition, every run does.
name: mail
channels:
  orders: {kind: topic, dlq: true, redrive: shop}
nodes:
  web: {kind: client, do: [{publish: orders, event: created}, {publish: orders, event: paid}]}
  mailer: {trigger: orders, do: [{when: paid, effect: mail}]}
expect: {once: [mail]}
