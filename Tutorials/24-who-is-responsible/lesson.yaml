title: "Who is responsible: choreography beside orchestration"
summary: One flow in two designs. The brackets show who restarts which work, and who can undo it.
about: [choreography, orchestration, responsibility boundary, saga]
minutes: 8
needs: [orchestrate-durably, choreograph-honestly]
design: choreography.yaml
steps:
  - say: |
      Both designs charge a card and ship a parcel. Each bracket is one
      responsibility boundary: the work that one topic or journal restarts.
    task: Compare the brackets. <boundaries> turns them off and on.
    view: boundaries
    beside: orchestration.yaml
    ask: Where do the charge and the parcel lie within one boundary?
    choices:
      - {wrong: in the choreography, because: "There, `pay` and `ship` each have a bracket of their own."}
      - {right: in the orchestration}
    hints:
      - Look at `pay` and `ship` in each design.
      - The upper map has two brackets, and the lower map one.
      - It is the lower map.
    done: >-
      In the choreography, `pay` is done once it has published its event. In the orchestration,
      `order` is not done until the parcel is.
  - say: In this run, `pay` crashes right after the charge, in both designs.
    task: Guess, then go to the end of both runs (<tip>).
    begin: [run pay-crashes]
    view: boundaries
    beside: orchestration.yaml
    guess: true
    goal: struck(crash, pay) and ended
    ask_first: true
    ask: Which design ships the parcel?
    choices:
      - {wrong: only the orchestration, because: "The topic `new` delivers the order to `pay` again."}
      - {wrong: only the choreography, because: "`order` calls `pay` again."}
      - {right: both}
    hints:
      - The crash is inside a boundary in both designs.
      - Whatever owns a boundary starts its work again.
      - Press <tip>, and look at `ship` in each design.
    solution: [go end]
    done: A crash does not tell the two apart. Each step has a reliable trigger and a key.
  - say: Now the parcel fails on every attempt. The card is already charged.
    task: Guess, then go to the end of both runs (<tip>).
    begin: [run no-such-address]
    view: boundaries
    beside: orchestration.yaml
    guess: true
    goal: seen(PARKED) >= 1 and ended
    ask_first: true
    ask: Which design refunds the charge?
    choices:
      - {right: only the orchestration}
      - {wrong: only the choreography, because: "`pay` never hears of the failure."}
      - {wrong: both, because: "In the choreography, the charge is outside the boundary that failed."}
    hints:
      - A failure is known only inside its boundary.
      - Look for a step that is marked as undone.
      - Press <tip>. In the choreography the event is parked, and the charge stays.
    solution: [go end]
    done: >-
      In the choreography a person has to act, unless you add a failure event for `pay`. The price of the
      orchestration is that `order` knows every step: a new one means changing it.
aha: Orchestrate the steps that must succeed or be undone together. Publish events for the rest.
read:
  - {explain: responsibility boundary}
  - {explain: choreography}
  - {explain: orchestration}
