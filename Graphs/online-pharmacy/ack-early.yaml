# Design (a): intake stores a prescription and then publishes it, `dispense` acknowledges before it ships, and a claim
# that always fails is retried until it expires.
name: ack-early
summary: A pharmacy in 21 nodes. A crash loses a prescription, and one bad claim is stuck in its queue.
horizon: 1h                             # a prescription that is not shipped by then counts as stuck
channels:
  scripts: {product: pubsub, schema: script.v1, dlq: review}
  claims: {product: sqs, schema: claim.v1}
  labels: {product: sqs, schema: label.v1, dlq: review}
  shipments: {product: pubsub, schema: shipment.v1, dlq: review}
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
      - {write: prescription, key: rx_id}
      - publish: scripts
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
    ack: before
    do:
      - {call: stock, key: rx_id, timeout: 1s, retry: 2}
      - {call: carrier, key: rx_id, timeout: 2s, retry: 2}
      - publish: shipments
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
expect: {once: [claim, parcel, sms], all_or_none: [[claim, parcel]]}

scenarios:
  calm: {result: done, outcome: []}
  dispense-crashes:
    summary: The job was acknowledged already. The insurer has paid, and nothing is shipped.
    faults: [{crash: dispense, after: stock}]
    result: partial
    effects: {claim: 1, parcel: 0}
    outcome: [LOST, SAGA]
  one-claim-always-fails:
    summary: The claim is retried every 30 seconds, and never reaches the help desk.
    faults: [{poison: insurer/claim}]
    result: waiting
    effects: {claim: 0, case: 0}
    outcome: [STUCK]
  carrier-is-down-for-a-minute:
    summary: Three attempts fail, and the job is gone.
    faults: [{down: carrier, at: 0s, for: 1m}]
    result: partial
    effects: {claim: 1, parcel: 0}
    outcome: [LOST, SAGA]
  intake-crashes-before-publishing:
    summary: The prescription is stored but not published, and intake stays down for longer than the clinic retries.
    faults: [{crash: intake, after: prescription, restart: 10m}]
    result: partial
    effects: {prescription: 1, claim: 0, parcel: 0}
    outcome: [ORPHAN, PARTIAL]

allow:
  - {rule: HW102, on: dispense, because: "a mistake that this file shows; ack-late-and-park acknowledges last"}
  - {rule: HW103, on: claims, because: "a mistake that this file shows; ack-late-and-park has a dlq"}
  - {rule: HW201, because: "a mistake that this file shows; ack-late-and-park has a tx"}
  - {rule: HW301, because: "the prescriber must see an interaction before the patient leaves"}
  - {rule: HW310, because: "one instance stands for a whole deployment, so each crash is the worst case"}
  - {rule: HW402, because: "the clinic asks about a prescription that does not arrive"}
  - {rule: HW403, because: "a paid claim is not undone; the help desk ships a parked job by hand"}
