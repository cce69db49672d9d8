# check: FAIL LOST
# The second guest of a party comes to the lookup only because of the first one.
rows:
  seen: {by: party_id, states: [taken]}
  vip: {by: guest_id, states: [yes_]}
channels:
  jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}
nodes:
  app: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - tx:
        - {write: seen, from: [missing], to: taken, else: [{read: vip, missing: [{stop: known}]}]}
        - {write: badge}
workflow: {unique: [guest_id]}
expect: {once: [{badge: guest_id}]}
