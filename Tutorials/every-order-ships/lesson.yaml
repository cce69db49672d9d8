title: "Challenge: every order ships"
summary: Some orders have no parcel, and some have two. Make it one each.
about: [challenge, dual write, outbox, acknowledgement]
minutes: 10
design: every-order-ships.yaml
steps:
  - say: |
      The shop stores an order and tells the packer. Each night a script finds
      orders without a parcel, and a few with two. Each order has an `order_id`.
    task: Every stored order gets exactly one parcel, and is stored once.
    challenge: {counts: edits, par: 3, budget: 8, fields: [order_id]}
    hints:
      - There are several gaps. Close one, and read the next story.
      - Storing and publishing must not come apart. Then the packer must neither forget nor repeat.
      - Put both steps of `shop` in one `tx`. In `packer`, acknowledge after the work, and key the parcel.
    solution: [design solved.yaml, check]
    done: >-
      One solution has an outbox in the shop, and a packer that acknowledges last and can repeat itself safely.
aha: Each handover needs a reliable trigger, and work that is safe to repeat.
