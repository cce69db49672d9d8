name: payments
nodes:
  web: {kind: client, do: [{call: pay, timeout: 500ms, retry: 1, backoff: 0s}]}
  pay: {concurrency: 100, do: [{tx: [{write: charges}, {write: ledger}], dedup: false}]}
expect: {once: [charges]}
