# Design (a): one durable workflow runs the whole delivery, and the customer waits for its end. Nothing is lost, but
# every service that the workflow calls is now on the path of taking an order.
name: one-orchestrator
summary: One workflow for kitchen, courier and loyalty points. Any of them can delay every order.
nodes:
  app: {kind: client, do: [{call: order, key: order_id, timeout: 10s, retry: 2}]}
  order:
    team: orders
    work: durable
    do:
      - {write: order_taken, key: order_id}
      - {call: kitchen, key: order_id, timeout: 5s}
      - {call: courier, key: order_id, timeout: 5s}
      - {call: loyalty, key: order_id, timeout: 5s}    # added last week: a change that affects every order
  kitchen: {team: kitchen, latency: 200ms, do: [{write: meal, key: order_id}]}
  courier: {team: courier, do: [{write: courier_sent, key: order_id}]}
  loyalty: {team: loyalty, do: [{write: points, key: order_id}]}
workflow: {start: app, core: [order, kitchen, courier], must_complete: true}
expect:
  once: [meal, courier_sent, points]
  all_or_none: [[order_taken, meal, courier_sent]]

scenarios:
  calm: {result: done, outcome: []}
  courier-matching-is-down-for-20-minutes:
    summary: The app gives up on every order. The couriers are still sent, 20 minutes later.
    load: {count: 3, every: 1s}
    faults: [{down: courier, at: 0s, for: 20m}]
    result: done
    effects: {meal: 3, courier_sent: 3, points: 3}
    outcome: [ORPHAN]
  loyalty-is-down-for-20-minutes:
    summary: The meal is on its way, but the app times out because the loyalty points are late.
    faults: [{down: loyalty, at: 0s, for: 20m}]
    result: done
    effects: {meal: 1, courier_sent: 1, points: 1}
    outcome: [ORPHAN]
  the-plan-dies-while-the-meal-is-cooked:
    summary: The workflow resumes from its journal, and the kitchen cooks one meal.
    faults: [{crash: order, during: kitchen}]
    result: done
    effects: {meal: 1, courier_sent: 1, points: 1}
    outcome: []
  one-order-breaks-loyalty:
    summary: The workflow retries forever. The order is stuck because of a bookkeeping detail.
    faults: [{poison: loyalty/points}]
    result: waiting
    effects: {meal: 1, courier_sent: 1, points: 0}
    outcome: [ORPHAN, STUCK]

allow:
  - {rule: HW307, on: loyalty, because: "left synchronous to show the price; islands makes it a consumer"}
  - {rule: HW401, on: order, because: "four teams meet in one plan; that is the point of this file"}
