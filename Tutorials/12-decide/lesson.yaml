title: "Decide: what to call, notify and retry"
summary: What to call, what to notify, and what to retry. A sign-up in three versions.
about: [architecture, decision, coupling, orchestration, choreography, availability, trade-off]
minutes: 15
needs: [orchestrate-durably, choreograph-honestly]
design: calls.yaml
steps:
  - say: |
      Five services need to know about each new user. Two of them create the
      account: `profile` and `billing`. The other three only need a notification.

      This sign-up calls all five and waits for each. Before you change it, look
      at what that costs. <overlay> opens the view Coupling: which nodes
      must be up for the selected node to reply, and which fail with it.
    task: Show the coupling of `sign_up` (<overlay>).
    view: graph
    begin: [run calm, select sign_up]
    goal: viewed(coupling) and selected(sign_up)
    ask: How many other services must be up at the same time for a sign-up to succeed?
    choices:
      - wrong: 2 services
        because: Only two are needed for the account, but `sign_up` waits for every call.
      - wrong: 3 services
        because: Those are the ones that only need a notification. `sign_up` waits for the others too.
      - right: 5 services
    value: metric(M1, sign_up)
    hints:
      - The view Coupling is always about what is selected.
      - "`sign_up` waits for every service that it calls."
      - Press <overlay>, and count the services that must be up.
    solution: [select sign_up, show coupling]
    done: >-
      Five times 99.9 % is 99.5 %. And the newsletter can now stop new customers from coming in. That was never
      a decision; it grew one call at a time.
  - say: |
      The first question is: whose answer do you need before you can go on? Call
      those, and wait. The others can be notified afterwards.

      The edit replaces the last three calls with one event, which the three
      consume. The scenario `newsletter-is-down` shows whether it has helped.
    task: Apply the edit. Run `newsletter-is-down` (<scenarioMenu>) to its end (<tip>).
    view: graph
    edit: event.yaml
    begin: ["design calls.yaml", select sign_up]
    goal: metric(M1, sign_up) <= 2 and struck(down, newsletter) and times(subscription) = 1 and seen(any) = 0 and ended
    dead_end:
      when: metric(M1, sign_up) > 2 and struck(down, newsletter) and seen(ORPHAN) and ended
      say: The account is there, and the customer was told that it failed. `sign_up` still waits for `newsletter`.
      way: [run newsletter-is-down, go end]
    hints:
      - Apply the edit first. The run then starts over.
      - After the edit, <scenarioMenu> lists the scenarios.
      - Apply the edit. Then <scenarioMenu>, the number beside `newsletter-is-down`, <tip>.
    solution: [apply, run newsletter-is-down, go end]
    done: >-
      The customer has an account at once, and `newsletter` gets the event when it is back. A fourth consumer
      would be one new line and no change here.
  - say: |
      The second question is: what if you crash halfway? `profile` and `billing`
      belong together. A user with one of them and not the other cannot sign in,
      and cannot sign up again either.

      The scenario `sign-up-dies-halfway` stops `sign_up` between the two. It is
      up again after a second.
    task: Run `sign-up-dies-halfway` (<scenarioMenu>) to its end (<tip>).
    begin: ["design event.yaml", select sign_up]
    goal: struck(crash, sign_up) and seen(SAGA) and ended
    ask: Who retries the missing half, now that `sign_up` is up again?
    choices:
      - wrong: "`web`"
        because: Its call has no `retry`. It times out and gives up.
      - wrong: "`sign_up`"
        because: It keeps no journal, so it has forgotten the request.
      - right: nobody
    answer: [nobody, no one, noone, none, nothing, nobody does, no one does]
    hints:
      - "<scenarioMenu> lists the scenarios of the file."
      - "Run it, then <tip>. Look at what follows after `restarts`."
      - "<scenarioMenu>, the number beside `sign-up-dies-halfway`, <tip>. After the restart there is no further call."
    solution: [run sign-up-dies-halfway, go end]
    done: >-
      The process is back, and it has forgotten that it was in the middle of something. The design is fast and loosely
      coupled, and it leaves half a user behind.
  - say: |
      So the small core needs something that retries until it is done. You know
      the setting for it: `work: durable`. The consumers need no journal, because
      the topic redelivers to them.

      Add it to `sign_up`, and do not rely on a single scenario this time. Let the
      lab try every fault at every step.
    task: Make `sign_up` durable, and check the design (<check>).
    edit: durable.yaml
    begin: ["design event.yaml", select sign_up]
    goal: lint(error) = 0 and metric(M1, sign_up) <= 2 and checked and found(LOST) + found(PARTIAL) + found(DUP) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - Then <check> should say that all expectations hold.
      - Apply the edit, press <check>, and wait until all faults have been tried.
    solution: [apply, check]
    done: >-
      Every expectation holds under each single fault. Two notes remain: `sign_ups` needs a dead-letter queue, and
      `web` can time out on a sign-up that finishes later.
aha: Call the few services whose reply you need, notify the rest, and let something durable do the retries.
read:
  - {explain: M1}
  - {explain: M20}
  - {explain: HW307}
  - {source: "Jack Vanlightly, Coordinated Progress, 2025", for: the questions behind these decisions}
  - {source: "Gregor Hohpe, The Software Architect Elevator, 2020", for: how to talk about such decisions}
