# A loss that is tolerated under some faults.
name: accepted
channels:
  reminders: {kind: queue, lease: 10s, max_deliveries: 4}
nodes:
  web: {kind: client, do: [{send: reminders, key: user_id}]}
  worker: {trigger: reminders, do: [{call: mailer, key: user_id}]}
  mailer: {do: [{effect: mail, key: user_id}]}
expect:
  once: [mail]
  tolerate:
    - {anomaly: LOST, of: reminders, under: [long_outage, poison], because: the next one comes tomorrow}
