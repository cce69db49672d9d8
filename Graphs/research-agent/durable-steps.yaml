# Design (c): each answer of the model and each decision is a step in a journal. A restart reads them back instead of
# calling the model again, so there is one plan, and tools with a key deduplicate repeated calls. One gap is left:
# a reply that never arrived has to be requested, and paid for, once more.
name: durable-steps
summary: An agent that remembers its own decisions. A crash costs one more call of the model at most.
max_outage: 1h                          # after `dedup` the queue takes a repeated send for a new question
channels:
  questions: {kind: queue, dedup: 2h, lease: 2m, dlq: true, redrive: team-agents}    # a repeated send is one run
nodes:
  user: {kind: client, do: [{send: questions, key: question_id}]}
  agent:
    kind: agent
    team: agents
    work: durable
    trigger: questions
    do:
      - {call: model.plan, timeout: 30s}        # tried until it answers; a limit would need an undo for each tool
      - choose:                                 # the model decides, and the decision is recorded
          survey: [{effect: survey_ordered, key: question_id}]
          expert: [{effect: expert_hired, key: question_id}]
          archive: [{effect: archive_opened, key: question_id}]
      - {call: model.write, timeout: 30s}
      - {effect: email, key: question_id}
  model: {kind: external, latency: 4s, handlers: {plan: [{effect: plan_paid}], write: [{effect: text_paid}]}}
workflow: {start: user, core: [agent, model], must_complete: true}
expect:
  once: [email, plan_paid, text_paid]
  exclusive: [[survey_ordered, expert_hired, archive_opened]]
  rides_out: 5m
  tolerate:
    - {anomaly: DUP, of: plan_paid, because: "a few tokens; the model takes no key, and only one answer is used"}
    - {anomaly: DUP, of: text_paid, because: "the same: an answer that was lost has to be asked for again"}

scenarios:
  calm: {result: done, outcome: []}
  agent-dies-after-its-third-tool:
    summary: The journal has the plan, the decision and the text. The run resumes at the email.
    faults: [{crash: agent, after: model.write}]
    result: done
    effects: {plan_paid: 1, text_paid: 1, email: 1}
    outcome: []
  the-answer-is-lost:
    summary: The one gap. The model is called and paid twice for the plan, but only one plan is used.
    faults: [{crash: model, after: work}]
    result: done
    effects: {plan_paid: 2, email: 1}
    outcome: [DUP]
  agent-dies-before-its-decision-is-recorded:
    summary: It decides again, and nothing contradicts the new decision, because nothing was done about the old one.
    faults: [{crash: agent, during: choose}]
    result: done
    effects: {email: 1}
    outcome: []
  the-question-is-delivered-twice:
    summary: The second delivery finds the run that the first one started.
    faults: [{duplicate: questions -> agent}]
    result: done
    effects: {plan_paid: 1, email: 1}
    outcome: []
