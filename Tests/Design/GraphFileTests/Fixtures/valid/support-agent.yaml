name: support-agent
channels:
  tickets: {kind: topic, key: customer_id}
  actions: {kind: topic, key: customer_id}
  risk:    {kind: table, from: scores, every: 1m}      # log materialised as a table, shared by reference
nodes:
  portal: {kind: client, do: [{publish: tickets, key: customer_id}]}
  agent:
    kind: agent
    trigger: tickets
    work: durable
    serial: customer_id
    do:
      - {read: risk, max_age: 5m}
      - choose:                        # the model decides; recorded because the node is durable
          refund: [{call: refunds, key: ticket_id, timeout: 5s, retry: 3}]
          lookup: [{call: kb_search, timeout: 3s, retry: 2}]        # read-only tool
          human:  [{wait: approval, timeout: 24h, else: [{publish: actions, event: Expired}]}]
        loop: 6                        # at most 6 turns
      - {publish: actions, event: TicketHandled, key: ticket_id}
  refunds: {work: idempotent, do: [{effect: refund, key: ticket_id}]}
  kb_search: {do: [{compute: search, takes: 200ms}]}
  scorer:
    kind: stream
    trigger: actions
    checkpoint: 10s
    do:
      - {write: window_state, key: customer_id}      # keyed state, inside the checkpoint
      - {publish: scores, key: customer_id}          # transactional sink
expect: {once: [refund], ordered: [{actions: customer_id}], exclusive: [[refund, Expired]]}
