# A position cannot pass a failed record.
channels:
  referrals: {product: kinesis, start: earliest, partitions: 1}
nodes:
  clinic: {kind: client, do: [{publish: referrals}]}
  desk: {trigger: {referrals: {partial: rest}}, kind: function, do: [{call: registry}]}
  registry: {do: [{effect: letter}]}
scenarios:
  request-lost:
    load: {count: 3, every: 1ms}
    faults: [{drop: desk -> registry}]
    outcome: [DUP]
