# check: FAIL LOST
# The task states no time, so each run finishes it before the answer. A real one can be slower, and die after it.
nodes:
  web: {kind: client, do: [{call: api, retry: 3}]}
  api: {do: [{do: [{effect: mail, key: id}], await: false}, {compute: 50ms}]}
expect:
  once: [mail]
  tolerate: [{under: [poison], because: the mail provider accepts every address}]
