# Design (b): a blackboard. Every agent reads every note, and may answer it with another one. There is no stop
# condition, so each draft gets a critique and each critique gets a draft. The log loses no note, which makes the
# endless loop reliable.
name: blackboard
summary: Agents that answer each other's notes on a shared topic. Nothing is lost, and nothing ends.
horizon: 2m                             # the run never ends, so it is checked after a few rounds
channels:
  board: {kind: topic, key: run_id, schema: note.v1, dlq: true, redrive: team-agents}
nodes:
  user: {kind: client, do: [{publish: board, event: Question}]}
  writer:
    kind: agent
    team: agents
    trigger: board
    do:
      - {when: Question, do: [{call: model, timeout: 2m}, {publish: board, event: Draft}]}
      - {when: Critique, do: [{call: model, timeout: 2m}, {publish: board, event: Draft}]}
  critic:
    kind: agent
    team: agents
    trigger: board
    do:
      - {when: Draft, do: [{call: model, timeout: 2m}, {publish: board, event: Critique}]}
  model: {kind: external, latency: 40s}
workflow: {start: user, core: [writer, critic, model], must_complete: true}

scenarios:
  calm:
    summary: No fault is needed. Drafts and critiques alternate, and are still going when the run is cut off.
    result: waiting
    outcome: [STUCK]

allow:
  - {rule: HW204, on: model, because: "a model takes no key; the loop costs more than any retry"}
  - {rule: HW406, because: "an event loop without an end is the point of this file"}
