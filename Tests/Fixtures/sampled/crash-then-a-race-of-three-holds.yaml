# check: FAIL STATE
# A redelivered scan sets the parcel to `weighing` again, and the inbox skips the commit that would undo that.
# It takes one crash and three holds.
rows:
  parcel: {by: parcel_id, states: [new, weighing, shelved], initial: new}
  label: {by: parcel_id, states: [blank, printed], initial: blank}
max_outage: 1h
channels:
  scans: &q {kind: queue, log: {protocol: ideal}, dlq: true, redrive: depot}
  labels: *q
nodes:
  scanner: {kind: client, do: [{send: scans}]}
  sorter:
    instances: 2
    handlers:
      scans:
        - {write: parcel, from: [shelved], to: weighing, else: []}
        - tx: [{write: parcel, from: [weighing], to: shelved, else: []}, {send: labels}]
      on boot: [{scan: parcel, in: [new], do: [{write: parcel, from: [new], to: shelved, else: []}]}]
  printer:
    trigger: labels
    concurrency: 3
    do:
      - tx:
          - {write: parcel, from: [weighing], to: shelved, else: [{stop: not on the scale}]}
          - {write: label, from: [blank], to: printed, else: []}
expect:
  implies: [{if: {parcel: weighing}, not: {label: printed}}]
