title: "Challenge: approved, and once"
summary: An agent pays an invoice that was rejected, and skips one that was approved.
about: [challenge, agent, approval, human in the loop, tool call]
minutes: 10
needs: [ask-first]
design: approved-once.yaml
steps:
  - say: |
      An agent reads a mail with up to two invoices, and asks an accountant before
      it pays each. A mail has a `mail_id`, and each tool call a `call_id`.
    task: Pay each approved invoice exactly once, and no other.
    challenge: {counts: edits, par: 4, budget: 8, fields: [call_id]}
    hints:
      - Follow each answer to the step after the wait.
      - Two invoices need two keys, and a key has to outlive a crash.
      - Move `transfer` under `approved`, key it by `call_id`, and make `agent` durable.
    solution: [design solved.yaml, check]
    done: >-
      Every path to the transfer now passes an approval. The journal keeps the tool call and its id, so the bank can
      tell a retry from a second invoice.
aha: An approval and a key both belong to one tool call.
