# check: PASS
# `risk` creates the applicant if it is missing, and then decides. The row has no part in that decision, so a retry
# that finds it and is declined has lost nothing.
channels:
  jobs: {kind: queue, dlq: true, redrive: operations}
nodes:
  web: {kind: client, do: [{send: jobs}]}
  worker:
    trigger: jobs
    do:
      - {call: risk, on_error: {Declined: [{stop: declined}]}}
      - {effect: ship, key: order_id}
  risk:
    do:
      - {read: applicant, row: applicant_id, missing: [{write: applicant, row: applicant_id, if: unchanged, else: []}]}
      - choose: {good: [{compute: score}], bad: [{fail: Declined}]}
expect: {once: [ship], all_or_none: []}
