title: "Choreograph honestly: events, tracking and loops"
summary: Services that react to events, a stuck order that goes unnoticed, and an endless event loop.
about: [choreography, events, tracking, event loop, observability, pub sub, saga]
minutes: 15
needs: [orchestrate-durably]
design: events.yaml
steps:
  - say: |
      This shop has no orchestrator. `shop` takes the order and publishes an
      event. `pay` consumes it, takes the money and publishes another. `ship`
      consumes that, and sends the parcel. Each can be changed and restarted
      independently.

      `pay` is about to crash and stay down. Look at what the customer is told,
      and at whether any other service notices.
    task: Crash `pay` permanently (<faultMenu> <stayDown>), and go to the end (<tip>).
    begin: [run calm, select pay]
    goal: struck(crash, pay) and seen(STUCK) and times(paid) = 0 and step = tip
    dead_end:
      when: struck(crash, pay) and times(shipped) >= 1 and ended
      say: "`pay` came back, and the topic had kept the order for it. This time crash it permanently."
      way: ["fault {crash: pay}", go end]
    ask: "What answer did `web` get from `shop`?"
    choices:
      - wrong: an error
        because: "`shop` does not wait for `pay`, so it cannot know of the crash."
      - wrong: a timeout
        because: "`shop` replied within milliseconds, near the start of the events."
      - right: ok
    answer: [ok, okay, an ok, done, replies ok, answers ok]
    hints:
      - Among the ways to break `pay` is a crash without a restart.
      - "<faultMenu> on `pay`, the permanent crash, then <tip>. The answer of `shop` is near the start: <firstStep>."
      - <faultMenu>, <stayDown>, <tip>. The call of `web` is marked as done.
    solution: ["fault {crash: pay, restart: never}", go end]
    done: >-
      The order waits in its topic, safe and unpaid. `shop` has done its part, and `ship` has received nothing.
      The lab says `stuck` because it sees everything. No service in this design does.
  - say: |
      Some node has to wait for the end of the flow. It need not control the
      others. It only consumes the first event and the last, and raises an alert
      when the last one takes longer than its `timeout` of 15m.

      The edit adds such a node. Apply it, and crash `pay` again.
    task: Add `tracker`, crash `pay` permanently (<faultMenu> <stayDown>), and go to the end (<tip>).
    edit: tracked.yaml
    begin: ["design events.yaml", select pay]
    goal: struck(crash, pay) and times(alerts) = 1 and times(paid) = 0 and step = tip
    ask: How long after the crash is the alert raised?
    choices:
      - wrong: at once
        because: "`tracker` cannot see the crash. It can only wait for an event that does not come."
      - right: 15 minutes
      - wrong: 30 minutes
        because: The `timeout` of `tracker` is shorter.
    answer: ["15", fifteen, 15m, 15 minutes, 15 min, fifteen minutes]
    hints:
      - Apply the edit first. The run then starts over.
      - After the edit, `tracker` is in the graph. Crash `pay` as before. `tracker` publishes to `alerts`.
      - Apply the edit. Then <faultMenu>, <stayDown>, <tip>. The alert follows the `timeout`.
    solution: [apply, "fault {crash: pay, restart: never}", go end]
    done: >-
      This alert is raised because something did not happen, and no single service can notice that. The tracker
      must be durable: a timer in memory would be lost at the next deploy. Rule HW402 asks for such a node.
  - say: |
      Now the good side. Marketing wants to give points for each payment. In a
      design with an orchestrator, you would have to change the orchestrator.

      Here it is one more line.
    task: Add a node that writes `points` for each payment, and go to the end (<tip>).
    edit: loyalty.yaml
    begin: ["design tracked.yaml", select tracker]
    goal: times(points) = 1 and times(shipped) = 1 and ended
    ask: How many of the other nodes did you have to change?
    choices:
      - right: none
      - wrong: "one: `pay`"
        because: "`pay` already publishes `payments`, and does not know who consumes it."
      - wrong: all of them
        because: The edit adds one line and removes none.
    answer: ["0", none, zero, no, no one, not one, nobody]
    hints:
      - Apply the edit first. The run then starts over.
      - No fault is needed. Look at which lines the edit touches.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      None, and none of them has to be up for it either. This is what events are good at: a new consumer can
      react, and the producers need not know.
  - say: |
      That freedom has a downside. Marketing has had another idea. For each
      payment there is a small gift, and a gift is sent like any other order. So
      `gifts` consumes a payment and publishes an order.

      One line again, tested by its own team, and it works. You see three minutes
      after one click of one customer.
    task: Go to the end (<tip>), and count the parcels.
    begin: ["design gifts.yaml", select ship]
    goal: times(shipped) > 5
    ask: Which two nodes keep each other busy?
    choices:
      - wrong: "`shop` and `pay`"
        because: "`shop` runs once, for the click. Another node publishes the later orders."
      - wrong: "`pay` and `ship`"
        because: "`ship` publishes `parcels`, which leads nowhere."
      - right: "`pay` and `gifts`"
    answer: [pay gifts, gifts pay, pay and gifts]
    hints:
      - Go to the end first. Then follow the arrows in the graph until you are where you were.
      - "<tip> goes to the end. `ship` counts its parcels. Which nodes publish `orders`, and which consume it?"
      - "<tip>, then follow `orders` to `pay` and `payments` to the next node, which publishes `orders`."
    solution: [go end]
    done: >-
      No team's code contains the loop: it exists only in the whole system. Rule HW406 finds it, because it
      reads the whole design. Events let teams work independently, so the overall flow needs a review of its
      own.
aha: Without an orchestrator, no service notices a stuck flow. You trade visibility for independence.
read:
  - {explain: HW402}
  - {explain: HW406}
  - {source: "Martin Fowler, What do you mean by \"Event-Driven\"?, 2017", for: how flows get lost among notifications}
  - {source: "Gregor Hohpe and Bobby Woolf, Enterprise Integration Patterns, 2003", for: "the process manager, which is the other choice"}
