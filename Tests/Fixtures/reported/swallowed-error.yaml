# check: PASS
# warns: HW908
# One dropped message loses the shipment.
channels:
  orders: {kind: queue, dlq: true, redrive: ops}
nodes:
  web: {kind: client, do: [{send: orders}]}
  worker: {trigger: orders, do: [{call: carrier, on_error: ignore}]}
  carrier: {kind: external, do: [{effect: shipment, key: order_id}]}
