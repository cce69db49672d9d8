# check: FAIL SAGA
# The field of `serial` is also the key of a call.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
  order:
    work: durable
    serial: {by: customer_id, busy: replace}
    do:
      - {reply: started}
      - {call: profile, key: customer_id}
      - {wait: 1m}
      - {effect: debit, key: order_id}
      - {effect: credit, key: order_id}
  profile: {do: [{compute: lookup}]}
expect: {all_or_none: [[debit, credit]]}
