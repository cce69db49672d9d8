title: Decide
summary: Who has to answer, who only wants to know, and who asks again. A sign-up in three versions.
about: [architecture, decision, coupling, orchestration, choreography, availability, trade-off]
minutes: 15
needs: [orchestrate-durably, choreograph-honestly]
design: calls.yaml
steps:
  - say: |
      Five services want to hear of each new user. Two of them make the account:
      `profile` and `billing`. The other three only want to know.

      This sign-up calls all five and waits for each. Before you change it, look
      at what that costs. <overlay> colours the graph by coupling: who must be up
      for the selected node to give an answer, and who fails together with it.
    task: Show the coupling of `sign_up`.
    begin: [run calm, select web]
    goal: viewed(coupling) and selected(sign_up)
    ask: How many others must be up at the same moment, or nobody can sign up?
    value: metric(M1, sign_up)
    hints:
      - The coupling is an overlay of the graph, and it is always about what is selected.
      - "<overlay> once, then <nextPlace> to `sign_up`. The inspector says who has to be up."
      - "<nextPlace> until `sign_up`, <overlay>. Count the names behind `needs up`."
    solution: [select sign_up, show coupling]
    done: >-
      Five times 99.9 % is 99.5 %. And the newsletter can now stop new customers from coming in. Nobody has decided
      that; it has grown, one call after the other.
  - say: |
      The first question is: whose answer do you need before you can go on? Call
      those, and wait. Everybody else can hear of it when it has happened.

      Open the file with <editSource>. Put one line in the place of the last three
      calls:

            - publish: sign_ups

      Then write `trigger: sign_ups, ` before the `do` of `newsletter`, of
      `statistics` and of `search`. The scenario `newsletter-is-down` shows
      whether it has helped.
    task: Publish to the three. Then run `newsletter-is-down` to its end.
    begin: ["design calls.yaml", select sign_up]
    goal: metric(M1, sign_up) <= 2 and struck(down, newsletter) and times(subscription) = 1 and seen(any) = 0 and ended
    dead_end:
      when: metric(M1, sign_up) > 2 and struck(down, newsletter) and seen(ORPHAN) and ended
      say: The account is there, and the customer was told that it failed. `sign_up` still waits for `newsletter`.
      way: [run newsletter-is-down, go end]
    hints:
      - Each of the three readers has a line of its own, and the new words are the same in all of them.
      - "As in `newsletter: {trigger: sign_ups, do: …`. After the edit, <scenarioMenu> lists the scenarios."
      - "<editSource>, change the four places, save, leave. <scenarioMenu>, the line `newsletter-is-down`, <tip>."
    solution: ["design event.yaml", run newsletter-is-down, go end]
    done: >-
      The customer has an account at once, and `newsletter` hears of it when it is back. A fourth reader would be
      one new line and no change here.
  - say: |
      The second question is: what if you die halfway? `profile` and `billing`
      belong together. A user with one of them and not the other cannot sign in,
      and cannot sign up again either.

      The scenario `sign-up-dies-halfway` stops `sign_up` between the two. It is
      up again after a second.
    task: Run `sign-up-dies-halfway` to its end.
    begin: ["design event.yaml"]
    goal: struck(crash, sign_up) and seen(SAGA) and ended
    ask: Who asks for the missing half, now that `sign_up` is up again?
    answer: [nobody, no one, noone, none, nothing, nobody does, no one does]
    hints:
      - "<scenarioMenu> lists the scenarios of the file."
      - "Run it, then <tip>. Look at what follows after `restarts`. The overlay has a line `asked by` as well."
      - "<scenarioMenu>, the line `sign-up-dies-halfway`, <tip>. After the restart there is no further call."
    solution: [run sign-up-dies-halfway, go end]
    done: >-
      The process is back, and it has forgotten that it was in the middle of something. The design is fast and loosely
      coupled, and it leaves half a user behind.
  - say: |
      So the small core needs something that asks again until it is done. You know
      the words for it: `work: durable`. The readers need nothing more, for the
      topic asks them again.

      Add them to `sign_up`, and do not believe a single scenario this time. Let
      the lab try every fault at every place: <check>. That takes a moment.
    task: Make `sign_up` durable, and check the design with every single fault.
    begin: ["design event.yaml", select sign_up]
    goal: lint(error) = 0 and metric(M1, sign_up) <= 2 and checked and found(LOST) + found(PARTIAL) + found(DUP) = 0
    hints:
      - The new line stands between `sign_up:` and its `do:`.
      - "<editSource>, add `work: durable` with four blanks before it, save, leave. Then <check>."
      - "<editSource>, add the line, save, leave, <check>, and wait until all faults have been tried."
    solution: ["design durable.yaml", check]
    done: >-
      Nearly two hundred runs, each with another fault, and all that the file expects holds. No design can mend a record
      that a service will never take. But now it stands in a journal, where somebody can find it.
aha: Wait for the few whose answer you need, tell everybody else, and let something that does not forget ask again.
read:
  - {explain: M1}
  - {explain: M20}
  - {explain: HW307}
  - {source: "Jack Vanlightly, Coordinated Progress, 2025", for: the questions behind these decisions}
  - {source: "Gregor Hohpe, The Software Architect Elevator, 2020", for: how to talk about such decisions}
