name: reprint
summary: A free reprint goes straight to the lab, once.
include: shared/printing.yaml
nodes:
  web:
    kind: client
    source: [web/shop.mjs#reprint, web/shop.mjs#post]
    do: [{call: api, key: order_id, timeout: 5s, retry: 2, backoff: 1s}]
  api:
    source: [shop/api.py#request_reprint, shop/store.py#add_order]
    do: [{tx: [{write: order, key: order_id}, {send: prints}], dedup: true}]   # a repeat finds its order, and sends nothing
expect: {once: [photos]}
