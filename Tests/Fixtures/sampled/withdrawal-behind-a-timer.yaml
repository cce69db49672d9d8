# check: FAIL STATE
# A recall that waits for a timer arrives between the two steps of `press`. That takes no fault.
max_outage: 5m
rows:
  notice: {by: notice_id, states: [drafted, proofing, approved, released, printed, recalled]}
channels:
  to_proof: &q {kind: queue, dlq: true, redrive: editors}
  to_layout: *q
  to_print: *q
nodes:
  author: {kind: client, do: [{call: office.draft, retry: 2}]}
  editor: {kind: client, do: [{call: office.recall}]}
  office:
    concurrency: 5
    handlers:
      draft: [{write: notice, from: [missing], to: drafted, else: []}]
      recall: [{write: notice, from: [drafted, proofing, approved, released], to: recalled, else: []}]
  batcher:
    trigger: every 1m
    do:
      - {scan: notice, in: [drafted], older: 2m, do: [{send: to_proof}]}
      - {scan: notice, in: [approved], do: [{send: to_layout}]}
  reader:
    trigger: to_proof
    concurrency: 5
    do:
      - {write: notice, from: [drafted, proofing], to: proofing, else: [{stop: moved on}]}
      - {write: notice, from: [proofing], to: approved, else: []}
  layout:
    trigger: to_layout
    concurrency: 5
    do: [{tx: [{write: notice, from: [approved], to: released, else: [{stop: moved on}]}, {send: to_print}]}]
  press:
    trigger: to_print
    do: [{effect: poster, key: notice_id}, {write: notice, from: [released], to: printed, else: []}]
expect:
  at_most_once: [poster]
  implies: [{if: {notice: recalled}, not: poster}]
