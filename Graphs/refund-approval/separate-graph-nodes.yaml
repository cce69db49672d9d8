# Design (b): the interrupt has a graph node of its own, so a resume repeats nothing. A crash still repeats the node
# that was running, so each tool has a key.
name: separate-graph-nodes
summary: An agent with one graph node each for the question, the interrupt and the tool. One approval, one refund.
nodes:
  helpdesk: {kind: client, do: [{call: agent, key: ticket_id, timeout: 30s}]}
  agent:
    kind: agent
    engine: langgraph
    dedup_window: forever               # the program looks for the ticket's thread before it invokes the graph
    on_restart: resume                  # at its start, the program invokes each thread that has work left
    retry: forever                      # for the node of the interrupt
    do:
      - reply: started
      - {do: [{effect: notification, key: ticket_id}], retry: forever}
      - wait:
          approved: [{do: [{effect: refund, key: ticket_id}], retry: forever}]
          rejected: [{do: [{effect: letter, key: ticket_id}], retry: forever}]
        from: outside
workflow: {start: helpdesk, core: [agent]}
expect:
  implies: [{if: refund, then: approved, always: true}]
  exclusive: [[refund, letter]]

scenarios:
  calm: {result: done, effects: {notification: 1}, outcome: []}
  deployed-during-the-wait:
    summary: The checkpoint has the interrupt, so the reviewer is not asked again.
    faults: [{crash: agent, at: 10m}]
    result: done
    effects: {notification: 1}
    outcome: []
