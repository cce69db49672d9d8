# check: FAIL LOST recordSkipped
# A short outage of the store loses the whole poll.
channels:
  prices: {kind: topic, key: item_id, retention: forever}
nodes:
  web: {kind: client, do: [{publish: prices}]}
  shelf: {trigger: {prices: {on_error: skip_rest, batch: 10}}, do: [{call: store}]}
  store: {do: [{effect: label, key: change_id}]}
expect:
  once: [label]
  tolerate: [{anomaly: STUCK, under: [poison], because: somebody fixes the code}]
