name: one-decision
channels:
  complaints: {kind: queue, dlq: true, redrive: support, dedup: forever}
nodes:
  helpdesk: {kind: client, do: [{send: complaints}]}
  agent:
    kind: agent
    work: durable
    trigger: complaints
    do:
      - choose:
          refund: [{effect: money_back, key: complaint_id}]
          replace: [{effect: new_parcel, key: complaint_id}]
      - {effect: email, key: complaint_id}
expect:
  once: [email]
  exclusive: [[money_back, new_parcel]]
