# Why was mail done twice?
# worker performs mail
# worker is down for 26s
# worker shuts down, and puts its unfinished work back
# worker crashes
# worker performs mail again (no key)
channels: {exports: {kind: queue, lease: 10m, on_shutdown: requeue, dlq: true, redrive: ops}}
nodes:
  web: {kind: client, do: [{send: exports}]}
  worker: {trigger: exports, do: [{effect: mail}, {compute: archive, takes: 2m}]}
expect: {once: [mail]}
scenarios: {story: {faults: [{deploy: worker, at: 10s, grace: 25s}]}}
