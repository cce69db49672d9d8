# Design (a): a loop in one process. Plan, findings and draft are variables, and the user was told "working on it".
# After a crash the work stops, and nothing records that it is unfinished.
name: one-process
summary: An agent as a loop in memory. A restart loses the paid-for results, and the request itself.
nodes:
  user: {kind: client, do: [{call: agent, retry: 2}]}
  agent:
    kind: agent
    team: agents
    do:
      - reply: working on it
      - {call: model.plan, timeout: 30s}
      - choose:
          papers: [{call: papers, timeout: 10s}]
          web: [{call: web, timeout: 10s}]
        loop: 3
      - {call: model.write, timeout: 30s}
      - {effect: email}
  model: {kind: external, latency: 4s, handlers: {plan: [{effect: plan_paid}], write: [{effect: text_paid}]}}
  papers: {team: tools, do: [{compute: search, takes: 2s}]}
  web: {team: tools, do: [{compute: search, takes: 2s}]}
workflow: {start: user, core: [agent, model, papers, web]}
expect: {once: [email]}

scenarios:
  calm: {result: done, outcome: []}
  agent-dies-before-it-writes:
    summary: The paid plan and three searches are lost. The user waits for an email that never comes.
    faults: [{crash: agent, before: model.write}]
    result: partial
    effects: {plan_paid: 1, email: 0}
    outcome: [LOST]
  the-model-takes-too-long:
    summary: One timeout ends the run, after the user was already told "working on it".
    faults: [{slow: model, at: 0s, by: 40s, for: 10s}]
    result: partial
    effects: {email: 0}
    outcome: [LOST, ORPHAN]
  the-email-goes-out-before-the-crash:
    summary: The crash comes after all the work, so the user has the result.
    faults: [{crash: agent, after: email}]
    result: done
    effects: {email: 1}
    outcome: []
  the-question-arrives-twice:
    summary: Two runs, two plans and two emails. Nothing recognises that it was one question.
    faults: [{duplicate: user -> agent}]
    result: done
    effects: {plan_paid: 2, email: 2}
    outcome: [DUP]

allow:
  - {rule: HW202, because: "a user who asks again gets a second mail; the next file gives it a key"}
  - {rule: HW204, on: model, because: "a model takes no key: each start pays for everything again"}
