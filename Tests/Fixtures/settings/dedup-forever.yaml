# The second send is recognised.
channels:
  stays: {kind: queue, dedup: forever}
nodes:
  hotel: {kind: client, do: [{send: stays}]}
  cashier: {trigger: stays, do: [{effect: bill}]}
scenarios:
  confirmation-lost:
    faults: [{drop: stays -> hotel}]
    outcome: []
