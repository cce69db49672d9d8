# What runs: a fraud check was added, the loyalty call is gone, two calls changed places, and the HTTP client retries.
name: as-built
summary: The shop as it really runs. Its HTTP client retries a payment that nobody deduplicates.
nodes:
  web: {kind: client, do: [{call: shop, timeout: 10s}]}
  shop:
    concurrency: 10
    do:
      - {call: fraud}
      - {call: pay, timeout: 1s, retry: 1}
      - {call: stock}
  fraud: {do: [{read: score}]}
  stock: {do: [{read: shelf}]}
  pay: {concurrency: 10, do: [{effect: charge}]}
expect: {once: [charge]}
allow:
  - {rule: HW202, on: pay, because: This design is here to show the double charge.}

scenarios:
  slow-payment:
    summary: Three orders. One reply of the payment service comes too late, and the shop asks again.
    load: {count: 3, every: 500ms}
    faults: [{delay: pay -> shop, by: 2s}]
    result: done
    effects: {charge: 4}
    outcome: [DUP]
