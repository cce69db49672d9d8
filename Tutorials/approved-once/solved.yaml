name: approved-once
nodes:
  inbox: {kind: client, do: [{call: agent, key: mail_id, retry: 3}]}
  agent:
    kind: agent
    work: durable
    do:
      - reply: started
      - loop: 2
        by: call_id
        choose:
          pay:
            - wait: {approved: [{effect: transfer, key: call_id}], rejected: []}
              from: outside
          finish: []
expect:
  implies:
    - {if: transfer, then: approved, always: true}
    - {if: approved, then: transfer}
