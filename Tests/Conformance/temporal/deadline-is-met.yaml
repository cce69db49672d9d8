# An activity succeeds at its second attempt, before its deadline.
#| compare: effects
horizon: 30s
nodes:
  shop: {kind: client, do: [{call: order, await: false, reliable: true}]}
  order:
    engine: temporal
    do:
      - do: [{effect: invoice}, {call: bank}]
        retry: forever
        backoff: 6s
        within: 20s
        on_error: {timeout: [{effect: apology}]}
  bank: {kind: external, concurrency: 10, do: [{effect: charge}]}
scenarios:
  deadline-is-met:
    faults:
      - {down: bank, at: 0s, for: 3s}
