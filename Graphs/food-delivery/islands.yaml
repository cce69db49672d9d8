# Design (b): each team runs its own workflow, and informs the others by events. An outage stays within one team,
# and the next team reads events that are already stored.
name: islands
summary: Order, kitchen and courier as separate workflows with events between them. A delay stays local.
channels:
  orders: {kind: topic, key: order_id, schema: order.v1, dlq: true, redrive: team-kitchen}
  meals: {kind: topic, key: order_id, schema: meal.v1, dlq: true, redrive: team-courier}
  deliveries: {kind: topic, key: order_id, schema: delivery.v1, dlq: true, redrive: team-loyalty}
nodes:
  app: {kind: client, do: [{call: order, key: order_id, timeout: 10s, retry: 2}]}
  order:
    team: orders
    do: [{tx: [{write: order_taken, key: order_id}, {publish: orders, event: OrderTaken}]}]
  kitchen:                              # an orchestrator, but only of what this team owns
    team: kitchen
    work: durable
    trigger: orders
    do:
      - {call: stove, key: order_id, timeout: 5s}
      - {publish: meals, event: MealReady}
  stove: {team: kitchen, latency: 200ms, do: [{write: meal, key: order_id}]}
  courier:
    team: courier
    work: durable
    trigger: meals
    do:
      - {write: courier_sent, key: order_id}
      - {publish: deliveries, event: Delivered}
  loyalty:                              # added last week: four lines here, and none anywhere else
    team: loyalty
    trigger: deliveries
    do: [{write: points, key: order_id}]
workflow: {start: app, core: [order, kitchen, stove, courier], must_complete: true}
expect:
  once: [meal, courier_sent, points]
  all_or_none: [[order_taken, meal, courier_sent]]
  rides_out: 1h

scenarios:
  calm: {result: done, outcome: []}
  courier-matching-is-down-for-20-minutes:
    summary: Orders are taken and meals are cooked. The backlog waits in one topic, and no caller times out.
    load: {count: 3, every: 1s}
    faults: [{down: courier, at: 0s, for: 20m}]
    result: done
    effects: {meal: 3, courier_sent: 3, points: 3}
    outcome: []
  loyalty-is-down-for-20-minutes:
    summary: The app has its answer and the courier is sent as usual. Only the points are late.
    faults: [{down: loyalty, at: 0s, for: 20m}]
    result: done
    effects: {meal: 1, courier_sent: 1, points: 1}
    outcome: []
  one-order-breaks-loyalty:
    summary: The event is dead-lettered for team loyalty after five attempts. The meal was delivered long before.
    faults: [{poison: loyalty/points}]
    result: parked
    effects: {meal: 1, courier_sent: 1, points: 0}
    outcome: [PARKED]

allow:
  - {rule: HW402, because: "each island knows where its own part is; for the whole, add a reader of all three topics"}
