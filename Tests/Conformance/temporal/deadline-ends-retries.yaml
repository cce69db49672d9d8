# An activity always fails. Its attempts begin at 0s and 6s, and its deadline is at 11s.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {fail: unavailable, retry: true}]
        retry: forever
        backoff: 6s
        within: 11s
        on_error: {timeout: [{effect: apology}]}
scenarios:
  deadline-ends-retries:
    faults: []
