title: "Orchestrate durably: sagas and compensation"
summary: One node holds the plan, records its progress, and undoes what it cannot finish.
about: [saga, compensation, undo, cancels, durable execution, workflow engine, journal, idempotency key]
minutes: 15
needs: [status-or-workflow]
design: checkout.yaml
steps:
  - say: |
      `shop` runs a plan: reserve the goods, charge the card, ship the parcel.
      After each step it writes a line into its journal. Its box marks those steps
      as saved, and the one that it waits at.

      This is a bad moment. `pay` has just charged the card, and the reply has not
      reached `shop`, so the charge is not in its journal.
    task: Guess, then crash `shop` (<faultMenu> <crash>) and go to the end (<tip>).
    begin: [run calm, until times(charged) = 1, select shop]
    goal: struck(crash, shop) and times(parcel) = 1 and ended
    dead_end:
      when: struck(crash, shop) and times(parcel) = 0 and ended
      say: A journal does nothing while its node is down. Choose the crash after which `shop` comes back.
      way: ["fault {crash: shop, restart: never}", go end]
    guess: true
    ask_first: true
    ask: Which call will `shop` make a second time?
    choices:
      - wrong: "`stock.reserve`"
        because: The journal has that step, so `shop` skips it.
      - right: "`pay.charge`"
      - wrong: "`ship.send`"
        because: "`shop` had not reached it before the crash, so it is called once."
    answer: [pay.charge, charge, pay, pay charge, calls pay.charge, charge card, pay.charge attempt 2]
    hints:
      - "`shop` skips the steps that are in its journal."
      - "<faultMenu> lists the ways to break it. Take the crash that ends after 1s, then <tip>."
      - "<faultMenu>, <crash>, <tip>. The events name the call."
    solution: ["fault {crash: shop}", go end]
    done: >-
      `shop` skipped the steps in its journal and retried the one step whose outcome was unknown. `pay`
      deduplicated it by the order's key: two requests, one charge.
  - say: |
      Now nothing crashes. `ship` rejects this order on every attempt: the address
      does not exist.

      The card is charged by then, and the goods are reserved. Beside each of
      these steps the plan has an `undo`.

      This is a new run. Poison makes a step fail on every attempt.
    task: Poison `ship` (<faultMenu> <poison>), and go to the end (<tip>).
    view: events
    begin: [run calm, select ship]
    goal: times(refunded) = 1 and times(released) = 1 and times(parcel) = 0 and ended
    ask: "What is undone first: the charge or the reservation?"
    choices:
      - wrong: the reservation
        because: The plan runs backwards, and the reservation was its first step.
      - right: the charge
    answer: [charge, pay.refund, refund, refunded, pay, charged, card]
    hints:
      - Poison is one of the faults of `ship`.
      - "<faultMenu> on `ship`, then the line that begins with `poison`, then <tip>."
      - <faultMenu>, <poison>, <tip>. <previousNotable> goes back through the undos.
    solution: ["fault {poison: ship/parcel}", go end]
    done: >-
      Three attempts, then the plan runs backwards, last step first. No transaction spans these
      services, and still nothing is left half done. The box of `shop` marks one step as failed and two as undone.
  - say: |
      Undoing is work too, and it can be interrupted like any other work.

      This is the same plan with one change: the refund has no `key`. `ship` has
      refused the order again, and `pay` has just refunded the money. Its reply
      has not reached `shop` yet.
    task: Crash `pay` now (<faultMenu> <crash>), and go to the end (<tip>).
    begin: ["design refund-without-key.yaml", "fault {poison: ship/parcel}", until times(refunded) = 1, select pay]
    goal: seen(DUP, refunded) and ended
    ask: How many times does the customer get the money back?
    choices:
      - wrong: once
        because: "`shop` got no reply and retried, and without a key `pay` cannot recognise the retry."
      - right: twice
      - wrong: never
        because: The first refund was made before the crash.
    answer: ["2", two, twice, 2 times, two times]
    hints:
      - This time it is `pay` that crashes, between the refund and its answer.
      - <faultMenu>, the crash, and <tip>.
      - "<faultMenu>, <crash>, <tip>."
    solution: ["fault {crash: pay}", go end]
    done: >-
      An undo is retried until it works, so it is the call that is repeated most. It needs a key more than any
      other. The rule HW404 finds this in the file, before anything runs.
  - say: |
      The refund has its key again. The card is charged, and the answer of `pay`
      is on its way to `shop`.

      Partition the network between the two for ten seconds. `shop` will get no
      reply, retry, and then give up. It cannot know whether the card was charged.
    task: Guess, then partition `pay` (<faultMenu> <partition>) and go to the end (<tip>).
    guess: true
    view: events
    begin: ["design checkout.yaml", until times(charged) = 1, select pay]
    goal: struck(partition, pay) and times(charged) = 1 and times(refunded) = 1 and ended
    dead_end:
      when: struck(any) and times(parcel) = 1 and ended
      say: The connection was back before `shop` gave up, and the order went through. Cut it for ten seconds.
      way: ["fault {crash: pay}", go end]
    ask_first: true
    ask: "With `retry: 2`, how many times will `shop` ask for the charge?"
    choices:
      - wrong: once
        because: "The call has `retry: 2`."
      - wrong: twice
        because: "`retry: 2` means two more attempts after the first."
      - right: three times
    answer: ["3", three, 3 times, three times, thrice]
    hints:
      - A partition cuts the connection between two nodes. The fault menu of `pay` has one.
      - <faultMenu>, the partition from `shop`, and <tip>.
      - "<faultMenu>, <partition>, <tip>. Count `calls pay.charge` in the events."
    solution: ["fault {partition: [shop, pay], for: 10s}", go end]
    done: >-
      First `shop` retried, as if nothing had been charged. Then it gave the money back, as if the charge had
      happened. Both were right, because both carry the key of the order.
  - say: |
      One more time, and a moment earlier. `shop` has asked for the charge, and
      the request has not reached `pay`.

      Inject the same partition now. This time no card is charged. But `shop` sees
      exactly what it saw before: no answer.
    task: Guess, then partition `pay` (<faultMenu> <partition>) and go to the end (<tip>).
    view: events
    begin: [run calm, until pay.inbox = 1, select pay]
    goal: struck(partition, pay) and times(charged) = 0 and ended
    guess: true
    ask_first: true
    ask: What will `shop` ask `pay` for when it gives up?
    choices:
      - wrong: nothing
        because: "`shop` cannot know that the request never arrived."
      - wrong: another charge
        because: It has used up its retries.
      - right: a refund
    answer: [pay.refund, refund, refunds, money back, the money back, its money back]
    hints:
      - It is the same fault as before, one moment earlier.
      - <faultMenu>, the partition from `shop`, and <tip>.
      - "<faultMenu>, <partition>, <tip>. The events name what it calls after it gives up."
    solution: ["fault {partition: [shop, pay], for: 10s}", go end]
    done: >-
      It has to: `shop` cannot tell the two runs apart. So `pay` must accept a refund for a charge that it has
      never seen. But what if that charge is only late?
  - say: |
      Back to the plan whose refund has no key, so `pay` keeps no record of it.

      For three seconds `pay` is slow: each charge that arrives then takes half a
      minute. `shop` will time out three times, give up and ask for the refund.
      By then `pay` is fast again, and still busy with the charges.
    task: Go to the end (<tip>). <previousNotable> goes back through what `pay` did.
    view: events
    begin: ["design refund-without-key.yaml", "fault {slow: pay, by: 30s, for: 3s}", select pay]
    goal: seen(SAGA) and ended
    ask: "Which happens first: the charge or the refund?"
    choices:
      - wrong: the charge
        because: It was requested first, but it takes half a minute.
      - right: the refund
    answer: [refund, refunded, pay.refund]
    hints:
      - No further fault is needed. Only the order of two events matters.
      - "<tip> goes to the end of the run."
      - <tip>, then <previousNotable> to `charged` at 30s. `refunded` is further back.
    solution: [go end]
    done: >-
      The undo overtook its own request. It had nothing to undo, and the charge that came afterwards remains. No
      timeout is long enough to rule this out.
  - say: |
      The same slow `pay`, in the plan that you began with. There the refund is

        {effect: refunded, key: order_id, cancels: charged}

      `pay` keeps the key of each refund, and checks it before it charges.
    task: Go to the end (<tip>), and read what becomes of the slow charges.
    view: events
    begin: ["design checkout.yaml", "fault {slow: pay, by: 30s, for: 3s}", select pay]
    goal: times(refunded) = 1 and times(charged) = 0 and ended
    ask: How many times is the card charged?
    choices:
      - right: never
      - wrong: once
        because: "`pay` has the key of the refund by then, and refuses the charge."
      - wrong: three times
        because: All three requests carry the same key, and that key is cancelled.
    answer: ["0", zero, never, none, 0 times, not at all]
    hints:
      - No further fault is needed. The three charges are still under way when the refund is done.
      - "<tip> goes to the end of the run."
      - <tip>, then read the last events of `pay`.
    solution: [go end]
    done: >-
      Each late charge finds its key cancelled, and is refused. Any call that can time out needs both an
      `undo` and `cancels`, even the last one of the plan. The rule HW403 finds what is missing.
aha: When an outcome is unknown, retry as if it had not happened, and undo as if it had.
read:
  - {explain: cancels}
  - {explain: HW404}
  - {explain: SAGA}
  - {explain: temporal}
  - {source: "Hector Garcia-Molina and Kenneth Salem, Sagas, 1987", for: where plans that run backwards come from}
  - {source: "Pat Helland, Idempotence Is Not a Medical Condition, 2012", for: why every message needs a key}
