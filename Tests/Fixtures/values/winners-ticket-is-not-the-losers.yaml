# check: FAIL SAGA
# Two orders pay for one seat. The members have different fields, so the winner's ticket does not complete the loser's group.
# It needs no fault: --load 2 --same seat_id.
rows:
  seat: {by: seat_id, states: [free, sold], initial: free}
nodes:
  fan: {kind: client, do: [{call: box, key: order_id}]}
  box:
    work: durable
    do:
      - {reply: started}
      - {effect: charge, key: order_id}
      - {call: seats, key: order_id}
  seats: {do: [{tx: [{write: seat, from: [free], to: sold, else: [{stop: taken}]}, {write: ticket}]}]}
workflow: {unique: [order_id]}
expect:
  at_most_once: [{ticket: seat_id}]
  all_or_none: [[charge, ticket]]
