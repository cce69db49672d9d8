# check: PASS
# assumes: every turn
# Without `by`, one approval covers every turn.
nodes:
  desk: {kind: client, do: [{call: bot, key: ticket_id, retry: 3}]}
  bot:
    kind: agent
    work: durable
    do:
      - {reply: started}
      - {wait: {approved: [], rejected: [{stop: rejected}]}, from: outside}
      - loop: 2
        choose:
          pay: [{effect: refund, key: ticket_id}]
          done: []
expect:
  implies: [{if: refund, then: approved, always: true}]
