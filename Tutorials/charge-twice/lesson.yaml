title: "Challenge: charge twice"
summary: The worker is idempotent, and no crash doubles its charge. Something else does.
about: [challenge, idempotency, DUP]
minutes: 5
design: charge-twice.yaml
steps:
  - say: |
      `billing` remembers the id of each message, so a redelivery charges nothing.
      Its authors have crashed it at every step. <nextMessage> selects a message
      that is on its way, <faultMenu> injects a fault, and <tip> goes to the end
      of the run.
    task: Charge one order twice, with as few faults as you can.
    challenge: {counts: faults, par: 1, budget: 3, without: [wipe, duplicate]}
    goal: seen(DUP) >= 1
    hints:
      - The same message cannot do it. You need a second one for the same order.
      - When does `shop` send an order again?
      - Step until the confirmation from `orders` is on its way to `shop`. <nextMessage>, <faultMenu>, <drop>, <tip>.
    solution: ["fault {drop: orders -> shop}", go end]
    done: >-
      A sender that misses its confirmation sends again, and that message has a new id. Only a business key is the
      same in both.
aha: A message id protects against the broker's repeats, not against the sender's.
