channels:
  trips: {kind: topic, dlq: true, redrive: ops}
  fares: {kind: topic, dlq: true, redrive: ops}
nodes:
  car: {kind: client, do: [{publish: trips}]}
  pricing: {kind: stream, trigger: trips, do: [{publish: fares}]}
  billing: {trigger: {fares: {isolation: read_uncommitted}}, do: [{effect: charge}]}
expect: {once: [charge]}
scenarios: {story: {faults: [{crash: pricing, at: 500ms}]}}
