# scenario: no anomaly
# In LangGraph, the answer resumes the thread.
nodes:
  user: {kind: client, do: [{call: graph, key: thread_id}]}
  graph:
    kind: agent
    engine: langgraph
    on_restart: abandon
    do:
      - {reply: started}
      - {do: [{wait: {approved: [], rejected: [{stop: rejected}]}, from: outside}], retry: 0}
      - {effect: post, key: thread_id}
scenarios:
  crash-while-waiting: {faults: [{crash: graph, at: 10m}], outcome: []}
