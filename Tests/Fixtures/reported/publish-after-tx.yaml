# check: FAIL HW201
# A crash after the commit loses the event.
channels:
  mails: {kind: queue, dlq: true, redrive: ops}
  events: {kind: topic, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop: {do: [{tx: [{write: order}, {send: mails}]}, {publish: events}]}
  mailer: {trigger: mails, do: [{effect: mail, key: order_id}]}
  search: {trigger: events, do: [{effect: indexed, key: order_id}]}
expect: {all_or_none: []}
