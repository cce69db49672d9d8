horizon: 1m
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker: {trigger: jobs, do: [{effect: mail}]}
expect: {once: [mail]}
