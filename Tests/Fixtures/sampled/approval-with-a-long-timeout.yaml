# check: PASS
# The timer is in the journal, so the run always ends, also after a jump of the clock.
nodes:
  web: {kind: client, do: [{call: trial, key: user_id}]}
  trial:
    work: durable
    do:
      - {reply: started}
      - {wait: {cancelled: [{stop: cancelled}]}, from: outside, timeout: 14d}
      - {effect: invoice, key: user_id}
