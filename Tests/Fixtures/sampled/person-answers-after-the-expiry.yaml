# check: FAIL STATE
# The quote is valid for two hours, and nothing limits the approval.
rows:
  quote: {by: quote_id, states: [valid], expires: 2h}
nodes:
  web: {kind: client, do: [{call: flow, key: quote_id}]}
  flow:
    work: durable
    do:
      - {write: quote, to: valid, key: quote_id}
      - {reply: filed}
      - {wait: {approved: [{effect: trade, key: quote_id}], rejected: []}, from: outside}
workflow: {unique: [quote_id]}
max_outage: 10m
expect: {implies: [{if: trade, then: {quote: valid}, always: true}]}
