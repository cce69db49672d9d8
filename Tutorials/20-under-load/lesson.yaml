title: "Everything works, nobody is served: metastable overload"
summary: A ten-second pause that the shop never recovers from, and the one setting that fixes it.
about: [load, overload, retry storm, metastable, load shedding, max_waiting]
minutes: 10
needs: [timeouts-and-retries]
design: busy-shop.yaml
steps:
  - say: |
      Five customers a second come to this shop, and `pay` could serve ten.
      At 10s `pay` stops, and at 20s it works again. The load lasts a minute.

      The charts are drawn as far as you have gone.
    task: Guess, then go to the end (<tip>) and read the chart `in time`.
    view: load
    guess: true
    begin: [run pay-stops, go start]
    goal: seen(OVERLOAD) >= 1
    ask_first: true
    ask: After 20s, when will customers be answered in time again?
    choices:
      - wrong: at once
        because: "`pay` works again, but `shop` has a backlog, and every retry adds to it."
      - wrong: after about ten seconds
        because: That would be so without retries. With them, more arrives than `pay` can serve.
      - right: never
    answer: [never, not at all, never again, they are not, "no"]
    hints:
      - The first chart has the share of triggers that were answered in time.
      - Its bars end at the fault. Do they come back?
      - Press <tip>, and look for a bar in the first chart after 20s.
    solution: [go end]
    done: |
      Every machine is up, and the shop is down. A failure that sustains itself
      after its cause is gone is called metastable.
  - say: |
      `web` times out after 2s and retries twice. The shop is not told, and works
      through its backlog in order. So 15 requests a second arrive instead of 5,
      and each is answered after its caller has timed out.

      The charts follow what you select. Where is the backlog that keeps growing?
    task: Select the node at which the requests pile up (<nextPlace>).
    view: load
    begin: [run pay-stops, go end, select web]
    goal: selected(shop)
    ask: At most how many requests does `shop` get for one customer?
    choices:
      - wrong: one
        because: "`web` has `retry: 2`, and each attempt times out."
      - wrong: two
        because: Two retries come on top of the first attempt.
      - right: three
    answer: ["3", three]
    hints:
      - <nextPlace> selects the next node. Compare their backlogs.
      - It is not `pay`, because `shop` lets only four calls through at a time.
      - Press <nextPlace> until `shop` is selected.
    solution: [select shop]
    done: |
      The fault was at `pay`, and the backlog is upstream, at `shop`. A limit at
      `pay` would change nothing.
  - say: |
      Work is wasted because it waits for longer than its caller's timeout. Let
      the shop reject what it cannot do soon. That is one more line for `shop`.

      The scenario runs again on the changed design.
    task: Limit the backlog of `shop`, and go to the end (<tip>).
    view: load
    edit: short-line.yaml
    begin: [run pay-stops, go start, select shop]
    goal: ended and struck(pause, pay) and seen(OVERLOAD) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - The charts then show the new run.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: |
      During the pause, requests are rejected at once, and from 27s on all
      are served. `headway load` finds such faults in your own design, and tries
      the remedies.
aha: When the backlog takes longer than the callers' timeout, all work is wasted. Reject early.
read:
  - {explain: OVERLOAD}
  - {explain: ORPHAN}
