# The model may ask for two refunds on one ticket. A person has to approve each.
name: refunds
summary: An agent that asks a person before each refund.
nodes:
  desk: {kind: client, do: [{call: agent, key: ticket_id, retry: 3}]}
  agent:
    kind: agent
    work: durable
    do:
      - reply: started
      - loop: 2
        by: call_id
        choose:
          pay:
            - wait: {approved: [], rejected: [{stop: rejected}]}
              from: outside
              timeout: 1d
              else: [{compute: log_it}]
            - {effect: refund}
          finish: []
expect:
  implies: [{if: refund, then: approved, always: true}]
