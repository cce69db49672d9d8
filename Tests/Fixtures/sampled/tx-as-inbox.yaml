# check: PASS
# assumes: dedup
# It passes only because a `tx` deduplicates by default.
channels:
  deposits: {kind: topic, key: account_id, dlq: true, redrive: ops, dedup: forever}
nodes:
  web: {kind: client, do: [{publish: deposits}]}
  ledger: {trigger: deposits, do: [{tx: [{write: entry}, {write: balance}]}]}
expect: {once: [entry]}
