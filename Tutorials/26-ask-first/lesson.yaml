title: "Ask first: approvals and tool calls"
summary: You play the person and the model. One approval must be one refund.
about: [AI agent, LLM, human in the loop, approval, interrupt, tool call, timeout, langgraph]
minutes: 10
needs: [agents-and-streams]
design: refunds.yaml
steps:
  - say: |
      An agent works on a ticket. In each turn, its model picks `pay` or `finish`.
      Before it pays, the agent waits up to a day for a person, and stops if they
      reject. The rule: no `refund` unless this very call was `approved`.

      The model has picked `pay`. You are the person.
    task: Try your answers (<decide>) until money leaves without an approval.
    begin: [run calm, go start, decide pay, select agent]
    goal: seen(STATE) >= 1
    hints:
      - A person can do more than approve or reject.
      - What does the agent do when the day is over? <undo> takes an answer back.
      - <decide>, pick `no answer`, then <tip>.
    solution: [decide no answer, go end]
    done: The code stops on a no, so it takes silence for a yes. That needed no fault.
  - say: |
      Now the timeout stops the run too. This time you have approved. The agent is
      durable, so its journal has the model's decision and your answer.

      The bank has just paid, and the journal does not have that yet.
    task: Crash `agent` now (<faultMenu> <crash>), and go to the end (<tip>).
    begin:
      - design silence-stops.yaml
      - go start
      - decide pay
      - decide approved
      - go start
      - until times(refund) = 1
      - select agent
    goal: struck(crash, agent) and seen(DUP, refund) and ended
    ask: Who approved the second refund?
    choices:
      - {wrong: "you, when you were asked again", because: "The journal has your answer, so nobody is asked again."}
      - right: nobody; the first approval was used again
    hints:
      - The run resumes after the last step in its journal.
      - Crash `agent` before you take another step.
      - <faultMenu>, <crash>, <tip>.
    solution: ["fault {crash: agent}", go end]
    done: An approval says that a tool may run. It does not keep the tool from running twice.
  - say: |
      So the refund now has an idempotency key: `ticket_id`. The bank pays once
      for each key.

      This customer returns two items, and the first refund is paid. Now play the
      model, and then the person.
    task: Pick `pay` (<decide>), then `approved` (<decide>), and go to the end (<tip>).
    begin: [design key-of-the-ticket.yaml, go start, decide pay, decide approved, select agent]
    goal: decided(approved) >= 2 and seen(LOST) and ended
    ask: Two refunds were approved. How many were paid?
    choices:
      - right: one refund
      - {wrong: two refunds, because: "Both have the same key, so the bank takes the second for a repeat."}
    hints:
      - The second turn is a new tool call on the same ticket.
      - <decide> lists the model's options first, and then the person's.
      - <decide> `pay`, <decide> `approved`, <tip>.
    solution: [decide pay, decide approved, go end]
    done: The key names the ticket, but the person approved a tool call.
  - say: |
      Each tool call has an id of its own, `call_id`. The journal stores it with
      the decision, so it is the same after a crash.

      A check tries the answers of the model and the person, and injects faults.
    task: Apply the edit, and check the design (<check>).
    begin: [design key-of-the-ticket.yaml, select agent]
    edit: key-of-the-call.yaml
    goal: checked and found(LOST) = 0 and found(DUP) = 0 and found(STATE) = 0
    ask: Would this key work if the decision were not stored?
    choices:
      - {wrong: "yes", because: "A model that is asked again makes a new tool call, with a new id."}
      - right: "no"
    hints: [The edit changes only the key., A retry keeps the id of its call., "Apply the edit, then press <check>."]
    solution: [apply, check]
    done: Each approved call is paid once, and no other call is paid.
aha: Store the tool call, act only on a yes to that call, and use its id as the key.
read:
  - {explain: STATE}
  - {explain: HW504}
  - {explain: langgraph}
