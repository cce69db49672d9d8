# Design (b): each tool has a key, and the id of a closed workflow stays taken (the reuse policy "reject duplicate") for
# as long as its history is kept. Keys alone would not do: a second decision uses another tool.
name: one-run-per-ticket
summary: An agent on Temporal with keys on its tools and ids that are not reused. One ticket, one decision.
max_outage: 7d                          # after 30d the id is forgotten, and a late start is a second run
nodes:
  helpdesk: {kind: client, do: [{call: agent, key: ticket_id, timeout: 30s, retry: 3}]}
  agent:
    kind: agent
    engine: temporal
    dedup_window: 30d                   # the retention of the namespace
    do:
      - reply: started
      - {compute: think, takes: 4s}
      - choose:
          refund: [{effect: money_back, key: ticket_id}]
          replace: [{effect: new_parcel, key: ticket_id}]
          excuse: [{effect: voucher, key: ticket_id}]
      - {effect: email, key: ticket_id}
workflow: {start: helpdesk, core: [agent]}
expect:
  once: [email]
  exclusive: [[money_back, new_parcel, voucher]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  agent-dies-before-a-tool-reports:
    summary: The activity runs again, and the key stops the second mail.
    faults: [{crash: agent, during: email}]
    result: done
    effects: {email: 1}
    outcome: []
  the-answer-is-lost:
    summary: The helpdesk retries. The id is still taken, so no second run starts.
    faults: [{drop: agent -> helpdesk}]
    result: done
    effects: {email: 1}
    outcome: []
