# Design (a): one graph node notifies the reviewer, interrupts, and refunds. LangGraph resumes a node by running it
# again from the top, so the reviewer is notified twice without any fault. A crash repeats the refund too, because the
# approval is stored and the node's progress is not.
name: one-graph-node
summary: An agent that asks and acts in one graph node. The resume repeats the question, and a crash the refund.
nodes:
  helpdesk: {kind: client, do: [{call: agent, key: ticket_id, timeout: 30s}]}
  agent:
    kind: agent
    engine: langgraph
    on_restart: resume
    dedup_window: forever               # the program looks for the ticket's thread before it invokes the graph
    do:
      - reply: started
      - retry: forever                  # a block with `retry` is one graph node
        do:
          - {effect: notification}
          - wait:
              approved: [{effect: refund}]
              rejected: [{effect: letter}]
            from: outside
workflow: {start: helpdesk, core: [agent]}
expect:
  implies: [{if: refund, then: approved, always: true}]
  exclusive: [[refund, letter]]

scenarios:
  calm:
    summary: The answer resumes the node, which notifies the reviewer again.
    result: done
    effects: {notification: 2}
    outcome: [DUP]

allow:
  - {rule: HW202, because: "the repeated node is the point of this file; separate-graph-nodes splits it"}
