# Design (b): the question waits in a queue, and a crashed run restarts from the beginning. The model is called again,
# and may answer something else: the second run then follows another plan and uses another tool. Keys do not help,
# because the second plan does not repeat the first one. It contradicts it.
name: queue-and-retry
summary: An agent whose whole run is repeated. A crash loses nothing, but can double the bill and carry out two plans.
channels:
  questions: {kind: queue, lease: 2m, max_deliveries: 3, dlq: true, redrive: team-agents}
nodes:
  user: {kind: client, do: [{send: questions, key: question_id}]}
  agent:
    kind: agent
    team: agents
    trigger: questions
    do:
      - {call: model.plan, timeout: 30s}
      - choose:                         # the model decides again in each run
          survey: [{effect: survey_ordered, key: question_id}]
          expert: [{effect: expert_hired, key: question_id}]
          archive: [{effect: archive_opened, key: question_id}]
      - {call: model.write, timeout: 30s}
      - {effect: email, key: question_id}
  model: {kind: external, latency: 4s, handlers: {plan: [{effect: plan_paid}], write: [{effect: text_paid}]}}
workflow: {start: user, core: [agent, model], must_complete: true}
expect:
  once: [email]
  exclusive: [[survey_ordered, expert_hired, archive_opened]]

scenarios:
  calm: {result: done, outcome: []}
  agent-dies-after-its-third-tool:
    summary: The second run plans again and decides otherwise. Two tools are used, and the model is paid twice over.
    faults: [{crash: agent, after: model.write}]
    choose: [archive, expert]
    result: done
    effects: {plan_paid: 2, text_paid: 2, email: 1}
    outcome: [DIVERGE, DUP]
  the-model-takes-too-long:
    summary: The reply came after the run had timed out. The call is paid for, and then repeated.
    faults: [{slow: model, at: 0s, by: 40s, for: 10s}]
    result: done
    effects: {plan_paid: 2}
    outcome: [DUP]
  the-email-server-refuses:
    summary: Three runs, three plans, no email. The question is dead-lettered, and all three runs are billed.
    faults: [{poison: agent/email}]
    choose: [archive, expert, survey]
    result: parked
    effects: {plan_paid: 3, text_paid: 3, email: 0}
    outcome: [DIVERGE, DUP, PARKED, PARTIAL]

allow:
  - {rule: HW204, on: model, because: "a model takes no key; durable-steps asks once and keeps the answer"}
  - {rule: HW504, because: "choices that a retry makes again are the point of this file"}
