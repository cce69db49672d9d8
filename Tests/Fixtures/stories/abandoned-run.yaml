# Why did flow stop halfway?
# flow performs charge
# flow crashes
# flow restarts without resuming its open run (on_restart: abandon)
# charge happens without parcel
nodes:
  web: {kind: client, do: [{call: flow}]}
  flow: {work: durable, on_restart: abandon, do: [{reply: ok}, {effect: charge}, {effect: parcel}]}
expect: {once: [charge, parcel]}
scenarios: {story: {faults: [{crash: flow, after: charge}]}}
