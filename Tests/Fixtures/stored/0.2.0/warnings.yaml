name: warnings
nodes:
  web: {kind: client, max_waiting: 1, do: [{call: shop}, {call: Idle}]}
  shop:
    work: durable
    max_wait: 1s
    do: [{write: order}, {call: bank, on_error: {sold_out: []}}, {signal: packed}, {wait: paid, timeout: 1s}]
  idle: {do: [{effect: mail}]}
expect: {once: [mail], answers: [{within: 1s}]}
scenarios:
  never: {faults: [{crash: shop, after: order, nth: 9}]}
