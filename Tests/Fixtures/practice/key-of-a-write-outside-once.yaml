# The key of `ticket` is named like the id of a request, so `pin` can take it.
nodes:
  app: {kind: client, do: [{call: counter, retry: 2}]}
  counter: {work: durable, do: [{write: ticket, key: order_id}, {effect: pin}]}
expect: {once: [pin]}
