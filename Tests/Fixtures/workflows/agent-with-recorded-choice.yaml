# check: PASS
# The decision is `recorded`, and no run takes both branches.
channels:
  tickets: {kind: queue, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{send: tickets, key: id}]}
  bot:
    kind: agent
    trigger: tickets
    do: [{choose: {pay: [{effect: refund, key: id}], swap: [{effect: parcel, key: id}]}, recorded: true}]
