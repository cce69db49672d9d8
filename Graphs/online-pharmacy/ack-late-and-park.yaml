# Design (b): the same nodes. Intake has an outbox, every consumer acknowledges after its work, and a record that still
# fails after about seven minutes is parked for a team.
name: ack-late-and-park
summary: A pharmacy in 21 nodes, with an outbox and dead-letter queues. A failed job is retried, and then parked.
horizon: 1h                             # a prescription that is not shipped by then counts as stuck
channels:
  scripts: {product: pubsub, schema: script.v1, backoff: 30s, dlq: review}
  claims: {product: sqs, schema: claim.v1, max_deliveries: 15, dlq: review}
  labels: {product: sqs, schema: label.v1, max_deliveries: 15, dlq: review}
  shipments: {product: pubsub, schema: shipment.v1, backoff: 30s, dlq: review}
  review: {product: sqs, retention: 14d}
nodes:
  clinic: {kind: client, do: [{call: api, key: rx_id, timeout: 5s, retry: 3}]}
  api: {team: platform, instances: 2, do: [{call: identity, timeout: 300ms}, {call: intake, timeout: 4s}]}
  identity: {team: platform, do: [{read: prescribers}]}
  intake:
    team: clinical
    do:
      - {call: patients, timeout: 300ms}
      - {call: interactions, timeout: 2s}
      - tx: [{write: prescription, key: rx_id}, {publish: scripts}]
  patients: {team: clinical, do: [{read: allergies}]}
  interactions: {team: clinical, do: [{call: drug-db, timeout: 800ms}]}
  drug-db: {kind: external, latency: 120ms, do: [{read: monographs}]}
  verify: {team: clinical, trigger: scripts, do: [{call: formulary, timeout: 500ms}, {send: claims}]}
  formulary: {team: billing, do: [{read: coverage}]}
  billing: {team: billing, trigger: claims, do: [{call: insurer, key: rx_id, timeout: 3s}, {send: labels}]}
  insurer: {kind: external, idempotency: true, latency: 400ms, do: [{effect: claim, key: rx_id}]}
  dispense:
    team: warehouse
    trigger: labels
    do:
      - {call: stock, key: rx_id, timeout: 1s, retry: 2}
      - {call: carrier, key: rx_id, timeout: 2s, retry: 2}
      - {publish: shipments, await: true}
  stock: {team: warehouse, do: [{write: picked, key: rx_id}]}
  carrier: {kind: external, idempotency: true, latency: 250ms, do: [{effect: parcel, key: rx_id}]}
  notify: {team: patient-app, trigger: shipments, do: [{call: twilio, key: rx_id, timeout: 2s}]}
  twilio: {kind: external, idempotency: true, latency: 100ms, do: [{effect: sms, key: rx_id}]}
  refills: {team: patient-app, trigger: shipments, do: [{write: reminder, key: rx_id}]}
  tracking: {team: patient-app, trigger: shipments, do: [{write: status, key: rx_id}]}
  audit: {team: compliance, trigger: scripts, do: [{write: audit_entry, key: rx_id}]}
  registry: {team: compliance, trigger: shipments, do: [{effect: state_report, key: rx_id}]}
  help-desk: {team: compliance, trigger: review, do: [{write: case, key: rx_id}]}
workflow: {start: clinic}
expect: {once: [claim, parcel, sms], all_or_none: [[claim, parcel]], rides_out: 5m}

scenarios:
  calm: {result: done, outcome: []}
  dispense-crashes:
    summary: The job is delivered again, and the keys make it one parcel.
    faults: [{crash: dispense, after: stock}]
    result: done
    effects: {claim: 1, parcel: 1}
    outcome: []
  one-claim-always-fails:
    summary: The claim is parked, and the help desk opens a case.
    faults: [{poison: insurer/claim}]
    result: parked
    effects: {claim: 0, case: 1}
    outcome: [PARKED]
  carrier-is-down-for-a-minute:
    summary: The job stays in its queue until the carrier is back.
    faults: [{down: carrier, at: 0s, for: 1m}]
    result: done
    effects: {claim: 1, parcel: 1}
    outcome: []

allow:
  - {rule: HW301, because: "the prescriber must see an interaction before the patient leaves"}
  - {rule: HW310, because: "one instance stands for a whole deployment, so each crash is the worst case"}
  - {rule: HW402, because: "the clinic asks about a prescription that does not arrive"}
  - {rule: HW403, because: "a paid claim is not undone; the help desk ships a parked job by hand"}
