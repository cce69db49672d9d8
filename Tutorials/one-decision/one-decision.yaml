name: one-decision
channels:
  complaints: {kind: queue, dlq: true, redrive: support}
nodes:
  helpdesk: {kind: client, do: [{send: complaints}]}
  agent:
    kind: agent
    trigger: complaints
    do:
      - choose:
          refund: [{effect: money_back, key: complaint_id}]
          replace: [{effect: new_parcel, key: complaint_id}]
      - {effect: email}
expect:
  once: [email]
  exclusive: [[money_back, new_parcel]]
