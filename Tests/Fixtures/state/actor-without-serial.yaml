# check: FAIL DUP STALE
# Two runs find the seat free.
rows:
  seat: {by: seat_id, states: [free, sold], initial: free, in: box_office}
nodes:
  web: {kind: client, do: [{call: box_office, key: order_id, retry: 3}]}
  box_office:
    work: durable
    concurrency: 2
    do: [{read: seat, is: {free: [{write: seat, to: sold}, {effect: ticket, key: order_id}]}}]
expect: {at_most_once: [{ticket: seat_id}]}
