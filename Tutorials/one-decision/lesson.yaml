title: "Challenge: one decision"
summary: An agent refunds a complaint, crashes, and replaces the goods as well.
about: [challenge, agent, DIVERGE]
minutes: 10
design: one-decision.yaml
steps:
  - say: |
      An agent decides each complaint, and then writes to the customer. Asked
      twice, its model may decide twice. The helpdesk sends a complaint again if
      the queue does not confirm it. Each has a `complaint_id`.
    task: A refund or a replacement, never both, and exactly one email.
    challenge: {counts: edits, par: 3, budget: 8}
    hints:
      - The decision has to outlive a crash.
      - A complaint that is sent twice gets two decisions, however late the second one comes.
      - "Make `agent` durable, key the email, and give the queue `dedup: forever`."
    solution: [design solved.yaml, check]
    done: >-
      Keys stop the same effect from happening twice. A second, different decision is stopped only by remembering
      the first. If your own code stores it (`recorded: true`), you can beat par.
aha: Record a decision before you act on it.
