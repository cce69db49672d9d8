# Design (c): one durable supervisor assigns the work and decides when to stop. Agents take tasks from a queue and
# reply. They do not know each other, all edges point away from the supervisor, and each wait has a timeout.
name: supervisor
summary: A durable supervisor with two workers behind queues. Each wait has a timeout, and no agent starts another.
channels:
  drafts: {kind: queue, max_deliveries: 12, dlq: true, redrive: team-agents}
  reviews: {kind: queue, max_deliveries: 12, dlq: true, redrive: team-agents}
nodes:
  user: {kind: client, do: [{call: supervisor, key: run_id, timeout: 2s, retry: 3}]}
  supervisor:
    team: agents
    work: durable
    do:
      - {write: run, key: run_id, undo: {write: run_given_up, key: run_id}}
      - reply: accepted
      - {send: drafts, key: run_id, reply_to: draft}
      - {wait: draft, timeout: 10m, else: [{fail: no draft}]}
      - {send: reviews, key: run_id, reply_to: review}
      - {wait: review, timeout: 10m, else: [{fail: no review}]}
      - {effect: article, key: run_id}
  writer:
    kind: agent
    team: agents
    trigger: drafts
    do: [{call: model.draft, timeout: 20s}, {write: draft_text, key: run_id}]
  critic:
    kind: agent
    team: agents
    trigger: reviews
    do: [{call: model.review, timeout: 20s}, {write: review_text, key: run_id}]
  model: {kind: external, latency: 4s, handlers: {draft: [{effect: draft_paid}], review: [{effect: review_paid}]}}
workflow: {start: user, core: [supervisor, writer, critic, model], must_complete: true}
expect:
  once: [run, draft_text, review_text, article]
  all_or_none: [[run, article]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  one-agent-stalls:
    summary: The lease expires and the task is redelivered. The model is paid twice, and the key stops a second text.
    faults: [{pause: writer, before: draft_text, for: 45s}]
    result: done
    effects: {draft_paid: 2, draft_text: 1, article: 1}
    outcome: [DUP]
  a-task-is-delivered-twice:
    summary: The model is paid for two drafts. The text is written once, and there is one article.
    faults: [{duplicate: drafts -> writer}]
    result: done
    effects: {draft_paid: 2, draft_text: 1, article: 1}
    outcome: [DUP]
  supervisor-dies-while-it-waits:
    summary: The supervisor resumes from its journal and keeps waiting. The stored draft reaches it.
    faults: [{crash: supervisor, at: 2s}]
    result: done
    effects: {draft_paid: 1, draft_text: 1, article: 1}
    outcome: []
  critic-never-answers:
    summary: The task is parked after twelve paid reviews. The wait times out at ten minutes, and the run gives up.
    faults: [{poison: critic/review_text}]
    result: parked
    effects: {review_paid: 12, run_given_up: 1, article: 0}
    outcome: [DUP, PARKED]

allow:
  - {rule: HW204, because: "a model takes no key: a task done twice is paid twice, which the supervisor can afford"}
