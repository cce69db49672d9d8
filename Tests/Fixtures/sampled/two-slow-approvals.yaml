# check: FAIL STATE
# Each of two approvals is in time alone. The quote expires if both people are slow.
rows:
  quote: {by: quote_id, states: [valid], expires: 14h}
nodes:
  web: {kind: client, do: [{call: flow, key: quote_id}]}
  flow:
    work: durable
    do:
      - {write: quote, to: valid, key: quote_id}
      - {reply: filed}
      - {wait: {a: []}, from: outside, timeout: 12h, else: [{stop: late}]}
      - {wait: {d: [{effect: trade, key: quote_id}]}, from: outside, timeout: 12h}
workflow: {unique: [quote_id]}
max_outage: 10m
expect: {implies: [{if: trade, then: {quote: valid}, always: true}]}
