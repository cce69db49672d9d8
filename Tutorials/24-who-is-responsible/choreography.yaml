# Each service reacts to the event of the one before.
name: choreography
summary: Two services that know only their events.
channels:
  new: {kind: topic, dlq: true, redrive: support}
  paid: {kind: topic, dlq: true, redrive: support}
nodes:
  web: {kind: client, do: [{publish: new}]}
  pay: {trigger: new, do: [{effect: charge, key: id}, {publish: paid}]}
  ship: {trigger: paid, do: [{effect: parcel, key: id}]}
expect: {once: [charge, parcel]}
scenarios:
  pay-crashes: {faults: [{crash: pay, after: charge}], result: done}
  no-such-address: {faults: [{poison: ship/parcel}], result: parked}
