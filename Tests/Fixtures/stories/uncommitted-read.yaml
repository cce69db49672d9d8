# Why was charge done twice?
# fares hands out a record that is never committed (isolation: read_uncommitted)
# billing performs charge
# pricing crashes
# trips redelivers to pricing
# billing performs charge again (no key)
channels:
  trips: {kind: topic, dlq: true, redrive: ops}
  fares: {kind: topic, dlq: true, redrive: ops}
nodes:
  car: {kind: client, do: [{publish: trips}]}
  pricing: {kind: stream, trigger: trips, do: [{publish: fares}]}
  billing: {trigger: {fares: {isolation: read_uncommitted}}, do: [{effect: charge}]}
expect: {once: [charge]}
scenarios: {story: {faults: [{crash: pricing, at: 500ms}]}}
