# A person answers a wait, in each turn of a loop.
name: agent
nodes:
  desk: {kind: client, do: [{call: bot, key: ticket_id, retry: 3}]}
  bot:
    kind: agent
    work: durable
    do:
      - {reply: started}
      - loop: 2
        by: call_id
        choose:
          pay:
            - wait: {approved: [{effect: refund, key: call_id}], rejected: []}
              from: outside
              takes: 10m
              timeout: 1d
              else: [{effect: reminder, key: call_id}]
          done: []
expect:
  implies: [{if: refund, then: approved, always: true}]
