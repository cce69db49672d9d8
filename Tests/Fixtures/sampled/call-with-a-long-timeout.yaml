# check: PASS
# The request is lost, and its timeout ends after the horizon.
nodes:
  web: {kind: client, do: [{call: flow, key: claim_id}]}
  flow:
    work: durable
    do:
      - {reply: filed}
      - {call: approver, key: claim_id, timeout: 25h}
      - {effect: close, key: claim_id}
  approver:
    work: durable
    do: [{wait: {ok: []}, from: outside, timeout: 12h, else: [{reply: lapsed}]}]
