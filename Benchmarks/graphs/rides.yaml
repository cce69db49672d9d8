# A design of the size that a company has, with the mistakes of a first draft.
name: rides
summary: A ride-hailing backend.
nodes:
  rider-app: {kind: client, do: [{call: gateway, retry: 2, timeout: 3s}]}
  gateway: {team: edge, instances: 3, do: [{call: auth}, {call: trips, timeout: 2s}]}
  auth: {team: edge, instances: 2, do: [{read: sessions}]}
  trips:
    team: trips
    instances: 2
    do:
      - call: pricing
      - call: risk
      - call: payments.hold
      - write: trip
      - publish: trip-events
  pricing: {team: market, do: [{call: maps}, {call: surge}]}
  surge: {team: market, do: [{read: demand}]}
  maps: {kind: external, latency: 80ms}
  risk: {team: money, latency: 40ms, do: [{read: scores}]}
  payments:
    team: money
    handlers:
      hold: [{call: stripe, retry: 1}, {write: hold}]
      trip-ends: [{effect: capture}, {publish: money-events}]
  stripe: {kind: external, latency: 200ms, do: [{effect: authorize}]}
  dispatch:
    team: market
    trigger: trip-events
    do: [{call: locations}, {write: assignment}, {send: pushes}, {publish: trip-ends}]
  locations: {team: market, do: [{read: drivers}]}
  notifier: {team: growth, kind: function, trigger: pushes, do: [{effect: push}]}
  ledger: {team: money, trigger: money-events, do: [{write: entry}, {send: payouts}]}
  payout: {team: money, trigger: payouts, do: [{effect: transfer}]}
  receipts: {team: growth, trigger: money-events, do: [{effect: email}]}
  analytics: {team: data, trigger: [trip-events, money-events], do: [{write: fact}]}
channels:
  trip-events: {kind: topic, product: kafka}
  trip-ends: {kind: topic, product: kafka}
  money-events: {kind: topic, product: kafka}
  pushes: {kind: queue, product: sqs}
  payouts: {kind: queue, product: sqs}
expect: {once: [authorize, capture, transfer, trip]}
scenarios:
  stripe-slow: {faults: [{slow: stripe, by: 2s}]}
  rush: {load: 20/s for 10s, faults: [{down: risk, at: 3s, for: 2s}]}
