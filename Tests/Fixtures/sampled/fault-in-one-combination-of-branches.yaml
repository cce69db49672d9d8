# check: FAIL STATE
# A voucher has no undo. If its order is sent by post and the carrier is down, the voucher stays redeemed.
nodes:
  web: {kind: client, do: [{call: order, key: order_id, retry: 2}]}
  order:
    work: durable
    do:
      - {reply: accepted}
      - choose:
          voucher: [{effect: redeemed, key: order_id}]
          card: [{effect: charge, key: order_id, undo: {effect: refund, key: order_id}}]
      - choose:
          post: [{call: carrier, key: order_id, retry: 2, on_error: [{effect: cancellation, key: order_id}, {fail: undeliverable}]}]
          download: []
  carrier: {kind: external, idempotency: true, do: [{compute: quote}]}
expect: {implies: [{if: cancellation, not: redeemed}, {if: cancellation, not: charge}], all_or_none: []}
