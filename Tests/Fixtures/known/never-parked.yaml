# check: FAIL never
# One dropped message hands the work to an operator.
channels:
  orders: {kind: queue}
  manual: {kind: queue, redrive: support}
nodes:
  web: {kind: client, do: [{send: orders}]}
  worker: {trigger: orders, do: [{call: carrier, on_error: [{send: manual}]}]}
  carrier: {kind: external, do: [{effect: shipment, key: order_id}]}
expect: {once: [shipment], never: [PARKED]}
