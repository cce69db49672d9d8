# One durable node calls the others, and undoes the charge if the parcel fails.
name: orchestration
summary: One node that knows the whole flow.
nodes:
  web: {kind: client, do: [{call: order, key: id, retry: 3}]}
  order:
    work: durable
    do:
      - {reply: accepted}
      - {call: pay.charge, undo: {call: pay.refund}}
      - {call: ship, retry: {failed: 2, refused: forever, timeout: forever}}
  pay:
    handlers:
      charge: [{effect: charge, key: id}]
      refund: [{effect: refund, key: id, cancels: charge}]
  ship: {do: [{effect: parcel, key: id}]}
expect: {once: [charge, parcel]}
