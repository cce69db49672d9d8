# After a crash, the LangGraph library resumes no thread. The refund is made and the mail is never sent.
nodes:
  user: {kind: client, do: [{call: support}]}
  support:
    engine: langgraph
    do: [{reply: on it}, {effect: refund, key: ticket_id}, {effect: mail, key: ticket_id}]
expect:
  once: [refund, mail]
  rides_out: {support: 10m}
  tolerate: [{of: support, under: [poison], because: a person reads the errors}]
