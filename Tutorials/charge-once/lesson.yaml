title: "Challenge: charge once"
summary: Customers are charged twice when a reply is lost. Stop that.
about: [challenge, idempotency, retry]
minutes: 5
design: charge-once.yaml
steps:
  - say: |
      Support has three complaints about double charges. The app retries when it
      gets no answer, and you cannot change the app. Each request has an
      `order_id`.
    task: Charge each order exactly once, whatever single fault happens.
    challenge: {counts: edits, par: 1, budget: 4}
    hints:
      - The story shows which step runs twice.
      - Something has to recognise the second attempt.
      - Give the effect `charge` the key `order_id`.
    solution: [design solved.yaml, check]
    done: >-
      A key on the effect itself covers every way in which the request can come again.
aha: Retries are safe once the last step recognises a repeat.
