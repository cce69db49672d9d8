# check: PASS
# After a crash near its end, the wait begins again. The second one ends after the horizon of the first.
channels:
  reminders: {kind: queue, lease: 3d, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{send: reminders}]}
  worker: {trigger: reminders, do: [{wait: 30h}, {effect: reminder, key: user_id}]}
max_outage: 1m
