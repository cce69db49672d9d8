# DBOS gives each start a random id unless the code sets one. A retried request is a second workflow.
nodes:
  web: {kind: client, do: [{call: checkout, retry: 2}]}
  checkout: {engine: dbos, retry: forever, do: [{reply: started}, {call: pay, timeout: 10s}]}
  pay: {work: idempotent, do: [{effect: charge}]}
max_outage: 1h
expect: {once: [charge]}
