# Design (a): the agent is a Temporal workflow, so its decision survives a crash. Two gaps are left. A tool whose worker
# crashes before it reports is run again. And a workflow id is taken only while its run is open: the same ticket a
# little later is a new run, and the model decides again.
name: engine-defaults
summary: An agent on Temporal with its defaults. It decides once within a run, but a ticket can get two runs.
nodes:
  helpdesk: {kind: client, do: [{call: agent, key: ticket_id, timeout: 30s, retry: 3}]}
  agent:
    kind: agent
    engine: temporal
    do:
      - reply: started
      - {compute: think, takes: 4s}
      - choose:
          refund: [{effect: money_back}]
          replace: [{effect: new_parcel}]
          excuse: [{effect: voucher}]
      - {effect: email}
workflow: {start: helpdesk, core: [agent]}
expect:
  once: [email]
  exclusive: [[money_back, new_parcel, voucher]]

scenarios:
  calm: {result: done, outcome: []}
  agent-dies-between-two-tools:
    summary: The history has the decision and the first tool call, so the run resumes.
    faults: [{crash: agent, before: email}]
    result: done
    effects: {email: 1}
    outcome: []
  agent-dies-before-a-tool-reports:
    summary: The mail was sent, but the history does not record it. The activity runs again.
    faults: [{crash: agent, during: email}]
    result: done
    effects: {email: 2}
    outcome: [DUP]
  the-answer-is-lost:
    summary: The helpdesk retries after the run has closed. A second run compensates the customer differently.
    faults: [{drop: agent -> helpdesk}]
    choose: [excuse, replace]
    result: done
    effects: {email: 2}
    outcome: [DIVERGE, DUP]

allow:
  - {rule: HW208, because: "the forgotten id is the point of this file; one-run-per-ticket keeps it"}
