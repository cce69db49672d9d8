# check: FAIL DUP
# Only poison is accepted. A short crash also charges twice, once the next event arrives after the restart.
rows:
  ledger: {by: account_id}
nodes:
  usage: {kind: client, do: [{call: billing, timeout: 30s}]}
  billing:
    concurrency: 8
    serial: account_id
    do:
      - {read: ledger, found: [{stop: already charged}]}
      - {effect: charge}
      - {write: ledger, to: found}
expect:
  once: [{charge: account_id}]
  tolerate: [{anomaly: DUP, of: charge, under: [poison], because: the insert cannot fail on its data}]
