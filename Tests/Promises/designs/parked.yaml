# Dead letters that a redrive finishes. The last scenario declares a wrong result.
name: parked
channels:
  orders: {kind: queue, lease: 10s, max_deliveries: 4, dlq: true, redrive: billing}
nodes:
  web: {kind: client, do: [{send: orders, key: order_id}]}
  worker: {trigger: orders, do: [{call: pay, key: order_id}, {effect: survey, key: order_id}]}
  pay: {do: [{effect: charge, key: order_id}]}
expect: {once: [charge], at_most_once: [survey], rides_out: {pay: 10s, orders: 5m}}
scenarios:
  one-is-bad:
    load: 3
    faults: [{poison: pay/charge}]
    result: {done: 2, parked: 1}
    effects: {charge: 2}
  redriven:
    faults: [{down: pay, at: 0s, for: 1m}, {redrive: orders, at: 2m}]
    result: done
    effects: {charge: 1, survey: 1}
  misstated: {result: lost}
