# check: FAIL LOST
# The run is named by the customer, so a customer's second order is taken for a repeat. `serial` says that orders share a customer.
# run: --load 2 --same customer_id
nodes:
  web: {kind: client, do: [{call: orders, key: customer_id, retry: 2}]}
  orders:
    work: durable
    serial: customer_id
    do: [{effect: pay, key: order_id}, {call: mailer}]
  mailer: {work: idempotent, do: [{effect: mail}]}
expect: {once: [mail, {pay: order_id}]}
