# Design (a): agents call each other. The writer calls the critic, which calls the writer back. Each has a concurrency
# of 1, so they deadlock. When the critic times out, both fail. Its request is still in the writer's backlog, so the
# next round starts by itself, although the user has left.
name: agents-call-each-other
summary: Two agents that call each other. Each waits for the other one, and the model is paid for every round.
horizon: 2m                             # the run never ends, so it is checked after a few rounds
nodes:
  user: {kind: client, do: [{call: writer, timeout: 60s}]}
  writer:
    kind: agent
    team: agents
    do:
      - {call: model.draft, timeout: 10s}
      - {call: critic, timeout: 30s}
      - {effect: article}
  critic:
    kind: agent
    team: agents
    do:
      - {call: model.review, timeout: 10s}
      - {call: writer, timeout: 20s}    # "what did you mean?", while the writer waits for this very critic
      - {effect: review}
  model: {kind: external, latency: 4s, handlers: {draft: [{effect: draft_paid}], review: [{effect: review_paid}]}}
workflow: {start: user, core: [writer, critic, model]}
expect:
  once: [article]

scenarios:
  calm:
    summary: No fault is needed. The user gets an error after 28 seconds, and the agents keep running.
    result: partial
    effects: {draft_paid: 5, review_paid: 4, article: 0}
    outcome: [DUP, ORPHAN]

allow:
  - {rule: HW303, because: "in a circle no timeout is long enough"}
  - {rule: HW504, because: "no call has a key: a draft that is asked for twice is written and paid twice"}
  - {rule: HW302, because: "the cycle is the point of this file; supervisor has edges in one direction"}
