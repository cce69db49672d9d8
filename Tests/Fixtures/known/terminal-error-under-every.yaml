# check: PASS
# The firing has ended with a terminal error, so it is not stuck.
nodes:
  export:
    trigger: every 1h
    do: [{call: partner}, {effect: upload, key: day}]
  partner: {kind: external, do: [{choose: {open: [], closed: [{fail: holiday}]}, recorded: true}]}
