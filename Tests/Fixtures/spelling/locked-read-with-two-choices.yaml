# check: PASS
# The cart is read under FOR UPDATE in the transaction that writes the order and closes the cart, and nothing reopens it.
# No second attempt can pass that read. The two choices change nothing.
rows:
  cart: {by: cart_id, states: [open, paid, closed, expired], initial: open}
nodes:
  web:
    kind: client
    do:
      - {choose: {guest: [], member: [{compute: sign_in}]}}
      - {choose: {card: [], wallet: [{compute: redirect}]}}
      - {call: shop.pay, retry: 1}
      - {call: shop.close, retry: 1}
  shop:
    instances: 2
    handlers:
      pay: [{write: cart, from: [open], to: paid, else: []}]
      close:
        - tx:
            - {read: cart, lock: true, is: {closed: [{stop: done}], open: [{fail: not paid}], expired: [{fail: expired}]}}
            - {write: order}
            - {write: cart, to: closed}
          dedup: false
expect:
  once: [{order: cart_id}]
