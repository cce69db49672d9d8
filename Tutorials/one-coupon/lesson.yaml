title: "Challenge: one coupon, one credit"
summary: Two clicks redeem one coupon twice, and a crash redeems it for nothing.
about: [challenge, race, transaction, lock]
minutes: 10
design: one-coupon.yaml
steps:
  - say: |
      A coupon is worth one credit. The code checks whether it is used, marks it,
      and adds the credit. People who click twice get two credits, and others got
      none. The credits table has no column for a key, and `shop` must go on
      serving several customers at once.
    task: One credit for each coupon, in any order and with any single fault.
    challenge: {counts: edits, par: 2, budget: 6, without: [key]}
    hints:
      - One failure needs no fault, and the other needs a crash.
      - Two requests must not both pass the check. And the two writes belong together.
      - "Set `serial: coupon_id` on `shop`, and put both writes in one `tx`."
    solution: [design solved.yaml, check]
    done: >-
      A lock or a conditional write settles the race, and a transaction the crash. Neither does the other's job.
aha: Isolation and atomicity are two problems.
