# check: PASS
# The wait times out, and the run fails on record before its only effect. The late notice only signals that wait.
# Nothing is half done, and nothing could be undone.
channels:
  notices: {kind: queue, dlq: true, redrive: operations}
nodes:
  upload: {kind: client, do: [{call: machine, key: doc_id}]}
  machine:
    work: durable
    do:
      - {reply: started}
      - {call: extractor, key: doc_id, timeout: 30s}
      - {wait: finished, timeout: 2h, else: [{fail: no callback}]}
      - {effect: result, key: doc_id}
  extractor:
    kind: external
    concurrency: 10
    do: [{reply: accepted}, {compute: job, takes: 1m}, {send: notices}]
  completion: {trigger: notices, do: [{signal: finished, key: doc_id}]}
expect: {once: [result]}
