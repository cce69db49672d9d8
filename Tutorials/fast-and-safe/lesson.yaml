title: "Challenge: fast and safe"
summary: Never charge twice, ride out five minutes, and answer within 100 ms.
about: [challenge, coupling, queue, durable]
minutes: 15
design: fast-and-safe.yaml
steps:
  - say: |
      `pay` takes 400 ms, and is down for a few minutes each month. Customers wait
      for it, and their orders fail with it. The shop should take an order at
      once, and charge it when it can. Each order has an `order_id`.
    task: Never charge twice, ride out 5 minutes of `pay`, answer within 100 ms.
    challenge: {counts: edits, par: 3, budget: 12, answers_within: 100ms}
    hints:
      - The customer cannot wait for `pay`. Who remembers the order meanwhile?
      - A queue can, or a journal. Both repeat work.
      - Make `shop` durable, let it `reply` before it calls `pay`, and key the charge.
    solution: [design solved.yaml, check]
    done: >-
      A queue and a durable shop both work. Either way, the answer now means that the order is stored, and no
      longer that it is paid.
aha: To answer early, store the work first.
