# Pulsar brings a rejected message back after a minute, and delivers the later ones meanwhile. The old price wins.
channels:
  prices: {product: pulsar_key_shared, key: sku, start: earliest, log: {protocol: ideal}}
nodes:
  shelf: {trigger: prices, do: [{call: tax}, {write: price, key: change_id}]}
  tax: {do: [{read: rate}]}
expect:
  ordered: [{prices: sku}]
  tolerate: [{of: prices, under: [poison], because: every message is validated before it is sent}]
