# The Kinesis Client Library logs an exception and goes on. An outage of pay of one second loses the record.
channels:
  rides: {product: kinesis, start: earliest}
nodes:
  gate: {kind: client, do: [{publish: rides}]}
  billing: {trigger: rides, do: [{call: pay, key: ride_id}]}
  pay: {do: [{effect: charge, key: ride_id}]}
max_outage: 1h
expect:
  once: [charge]
  tolerate: [{of: rides, under: [poison], because: every record is validated before it is sent}]
