title: "Timeouts and retries: late success and retry storms"
summary: A card that is charged for an order that failed, and one click that becomes 27 requests.
about: [timeout, retry storm, late success, deadline, backoff, amplification]
minutes: 12
needs: [break-it]
design: chain.yaml
steps:
  - say: |
      `web` calls `shop`, `shop` calls `pay`, `pay` calls the bank. Each waits for
      its reply, and each has its own timeout: 5 s, 400 ms, 1 s.

      On a good day the bank needs 100 ms, so nobody ever looked at these numbers.

      Today the bank is slow by half a second. Nothing has crashed. What will
      `web` be told, and what will the bank have done?
    task: Make `bank` slow from the start, and go to the end of the run.
    guess: true
    begin: [run calm]
    goal: struck(slow, bank) and seen(ORPHAN) and ended
    ask: "`web` was told that the order failed. How many times was the card charged?"
    choices:
      - wrong: never
        because: A timeout only ends the wait of `shop`. The bank went on.
      - right: once
      - wrong: twice
        because: "`pay` waits a second for the bank, which is enough, so it did not retry."
    answer: ["1", one, once, 1 time, one time]
    hints:
      - Select `bank` and look at the ways to break it. Slow is one of them.
      - "<nextPlace> selects the next box. On `bank`, <faultMenu> and the line with `slow`. Then <tip>."
      - "<nextPlace> until `bank` is selected, <faultMenu>, <slow>, <tip>. The inspector (<focusInspector>) counts its effects."
    solution: ["fault {slow: bank, by: 500ms, for: 10s}", go end]
    done: >-
      `shop` gave up after 400 ms, and giving up stops nothing. `pay` and the bank continued and succeeded, with
      no caller left to tell. A timeout tells you that you stopped waiting. It does not tell you what happened.
  - say: |
      The mistake is in two numbers that nobody compared. `pay` gives the bank a
      second, up to three times. `shop` gives `pay` 400 ms for all of that.

      A caller's timeout must be longer than the time its callee may take. Apply
      the edit, and make the bank slow again.
    task: Let `shop` wait long enough. Then make `bank` slow, and go to the end.
    edit: nested.yaml
    begin: ["design chain.yaml", select shop]
    goal: lint(HW303) = 0 and struck(slow, bank) and seen(ORPHAN) = 0 and times(charge) = 1 and ended
    dead_end:
      when: struck(slow, bank) and seen(ORPHAN) and ended
      say: "`shop` still gives up first. Apply the edit, then make the bank slow."
      way: ["fault {slow: bank, by: 500ms, for: 10s}", go end]
    hints:
      - "`pay` may need three attempts of a second, and the pauses between them."
      - So the timeout of `shop` must be more than three seconds, and less than the five of `web`.
      - Apply the edit. Then <nextPlace> until `bank` is selected, <faultMenu>, <slow>, <tip>.
    solution: [apply, "fault {slow: bank, by: 500ms, for: 10s}", go end]
    done: >-
      Now the answer arrives while the caller is still waiting. From the bank upwards each timeout is longer
      than the one below. The rule HW303 compares them in every design, without running it.
  - say: |
      A colleague has read that retries make a system robust. Now `web`, `shop`
      and `pay` each try three times. The timeouts have grown with it.

      The bank is in trouble and refuses whatever arrives. One customer clicks
      once.

      Write down a number before you look: how many requests will the bank get?
    task: Let `bank` refuse each attempt (poison), and go to the end of the run.
    guess: true
    begin: ["design retries.yaml"]
    goal: struck(poison) and bank.attempts > 3 and ended
    ask: How many requests did the bank get for this one click?
    choices:
      - wrong: 3 requests
        because: That is one attempt of `shop`. `shop` and `web` retry as well.
      - wrong: 9 requests
        because: That is one attempt of `web`, which tries three times too.
      - right: 27 requests
    answer: ["27", twenty-seven, twenty seven, 27 requests, 27 times]
    hints:
      - In the menu of `bank`, poison makes it refuse the same request each time.
      - On `bank`, <faultMenu> and the line with `poison`, then <tip>. The inspector (<focusInspector>) counts its attempts.
      - "<nextPlace> until `bank` is selected, <faultMenu>, <poison>, <tip>. Read `attempts` in the inspector."
    solution: ["fault {poison: bank/charge}", go end]
    done: >-
      Read the graph along the arrows: 1, 3, 9, 27. Each level only retried twice, and the most requests hit the
      one service that was already in trouble. One more level, and it is 81.
  - say: |
      Retries are still right: a bank that is down for a second should not cost an
      order. But one level is enough.

      The edit keeps `retry: 2` at `web` alone, and fits the timeouts to that.
      Then show that it is enough: let the bank crash at the start, and see the
      order paid.
    task: Retry on one level only. Then crash `bank` at the start; go to the end.
    edit: one-level.yaml
    begin: ["design retries.yaml", select shop]
    goal: metric(M9, bank) <= 4 and struck(crash, bank) and times(charge) = 1 and seen(any) = 0 and ended
    dead_end:
      when: metric(M9, bank) > 4 and struck(crash, bank) and ended
      say: It is paid, but one click can still become more than four requests. Take out another `retry`.
      way: ["fault {crash: bank}", go end]
    hints:
      - A call without `retry` is tried once.
      - Apply the edit, or keep the `retry` on another level with <editSource>. Then crash `bank`.
      - Apply the edit. Then <nextPlace> until `bank` is selected, <faultMenu>, <crash>, <tip>.
    solution: [apply, "fault {crash: bank}", go end]
    done: >-
      Three requests at most instead of 27, and the order still survives the crash. The best level is the one
      that knows whether trying again is still worth it: the one that has the customer and the deadline.
aha: Three tries on three levels are 27 requests, all of them for the one service that is already in trouble.
read:
  - {explain: HW303}
  - {explain: HW304}
  - {explain: ORPHAN}
  - {source: "Marc Brooker, Timeouts, retries, and backoff with jitter, Amazon Builders' Library, 2019", for: how to choose the numbers}
  - {source: "Michael Nygard, Release It!, 2007", for: other effects of a slow dependency}
