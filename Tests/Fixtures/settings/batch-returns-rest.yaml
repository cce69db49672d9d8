# What lies behind the failure is done again.
channels:
  referrals: {kind: queue, dlq: true, max_deliveries: 2}
nodes:
  clinic: {kind: client, do: [{send: referrals}]}
  desk: {trigger: {referrals: {batch: 5, partial: rest}}, do: [{effect: letter}]}
scenarios:
  third-of-five-fails:
    load: {count: 5, every: 1ms}
    faults: [{poison: desk/letter, nth: 3}]
    outcome: [DUP, PARKED]
