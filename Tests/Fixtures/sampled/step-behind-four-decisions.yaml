# check: FAIL STUCK
# One of 81 combinations leads to an inspection. A crash between its claim and its booking leaves it claimed.
rows:
  origin: {by: parcel_id, states: [overseas]}
  worth: {by: parcel_id, states: [high]}
  goods: {by: parcel_id, states: [food]}
  sender: {by: parcel_id, states: [unknown]}
  parcel: {by: parcel_id, states: [new, cleared, claimed, booked], initial: new}
channels:
  declarations: {kind: queue, dlq: true, redrive: customs}
nodes:
  counter:
    kind: client
    do:
      - {choose: {domestic: [], overseas: [{write: origin, to: overseas}], neighbour: []}}
      - {choose: {low: [], high: [{write: worth, to: high}], gift: []}}
      - {choose: {books: [], food: [{write: goods, to: food}], clothes: []}}
      - {choose: {firm: [], stranger: [{write: sender, to: unknown}], member: []}}
      - {send: declarations}
  customs:
    trigger: declarations
    do:
      - {read: origin, is: {missing: [{write: parcel, to: cleared}, {stop: near}]}}
      - {read: worth, is: {missing: [{write: parcel, to: cleared}, {stop: cheap}]}}
      - {read: goods, is: {missing: [{write: parcel, to: cleared}, {stop: harmless}]}}
      - {read: sender, is: {missing: [{write: parcel, to: cleared}, {stop: known}]}}
      - {write: parcel, from: [new], to: claimed, else: [{stop: taken}]}
      - {effect: inspection, key: parcel_id}
      - {write: parcel, to: booked}
workflow: {unique: [parcel_id]}
expect:
  at_most_once: [inspection]
  ends: {parcel: [new, cleared, booked]}
