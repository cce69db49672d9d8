# check: FAIL STUCK notResumed
# Nothing resumes a run after a crash.
rows:
  seat: {by: seat_id, states: [free, sold], initial: free, in: box_office}
nodes:
  web: {kind: client, do: [{call: box_office, key: order_id, retry: 3}]}
  box_office:
    work: durable
    on_restart: abandon
    serial: seat_id
    do: [{read: seat, is: {free: [{write: seat, to: sold}, {effect: ticket, key: order_id}]}}]
expect: {once: [{ticket: seat_id}]}
