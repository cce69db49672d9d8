# check: PASS
# The hold expires only after the parcel has left.
rows: {mark: {by: order_id, states: [held], expires: 5m}}
nodes:
  web: {kind: client, do: [{call: api}, {wait: 10m}]}
  api: {do: [{tx: [{write: mark, to: held}, {write: parcel}]}]}
workflow: {unique: [order_id]}
expect: {implies: [{if: parcel, then: {mark: held}, always: true}]}
