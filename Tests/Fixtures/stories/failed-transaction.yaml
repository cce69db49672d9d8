# Why is voucher stuck in used?
# shop sets voucher to used
# shop fails at sold out, and its tx rolls back the undo of voucher
# voucher stays in used
rows: {voucher: {by: id, states: [free, used], initial: free}}
nodes:
  web: {kind: client, do: [{call: shop}]}
  shop:
    do:
      - {write: voucher, to: used}
      - tx: [{write: voucher, to: free}, {fail: sold out}]
expect: {ends: {voucher: [free]}}
scenarios: {story: {}}
