# check: PASS
# The replay takes the other branch of the read, and has to go on to the wait.
rows:
  ticket: {by: thread_id}
nodes:
  user: {kind: client, do: [{call: graph, key: thread_id}]}
  graph:
    kind: agent
    engine: langgraph
    on_restart: resume
    retry: forever
    do:
      - {reply: started}
      - {read: ticket, missing: [{write: ticket, to: found}, {do: [{effect: notice, key: thread_id}], retry: forever}]}
      - {wait: {approved: [{effect: post, key: thread_id}], rejected: []}, from: outside}
workflow: {unique: [thread_id]}
