# An outage during the wait undoes the booking, and a retry repeats the call to the bank.
name: undone
horizon: 7d
nodes:
  web: {kind: client, do: [{call: trip.book, key: id, retry: 3}]}
  trip:
    work: durable
    handlers:
      book:
        - {write: booked, key: id, undo: {write: cancelled, key: id}}
        - {reply: accepted}
        - {call: agent, key: id}
        - {wait: approval, timeout: 3d, else: [{fail: expired}]}
        - {effect: ticket, key: id}
        - {call: bank}
      approve: [{signal: approval, key: id}]
  agent: {work: durable, do: [{reply: received}, {compute: review, takes: 1d}, {call: trip.approve, key: id}]}
  bank: {kind: external}
expect: {once: [ticket]}
