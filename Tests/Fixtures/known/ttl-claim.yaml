# check: PASS
# The claim expires by itself, and the caller was told of the failure.
rows:
  claim: {by: job_id, expires: 1m}
nodes:
  web: {kind: client, do: [{call: worker}]}
  worker:
    do:
      - {read: claim, found: [{fail: claimed}]}
      - {write: claim}
      - {effect: render, key: job_id}
expect: {once: [render]}
