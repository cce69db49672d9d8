title: "Timeouts and retries: late success and retry storms"
summary: A card that is charged for an order that failed, and one click that becomes 27 requests.
about: [timeout, retry storm, late success, deadline, backoff, amplification]
minutes: 12
needs: [break-it]
design: chain.yaml
steps:
  - say: |
      Each caller has its own timeout: `web` 5 s, `shop` 400 ms, `pay` 1 s. The
      bank usually needs 100 ms. Today it needs half a second more.
    task: Guess, make `bank` slow (<faultMenu> <slow>), and go to the end (<tip>).
    guess: true
    begin: [run calm, select bank]
    goal: struck(slow, bank) and seen(ORPHAN) and ended
    ask_first: true
    ask: The order will fail. How often will the card be charged?
    choices:
      - wrong: never
        because: A timeout only ends the wait of `shop`. The bank went on.
      - right: once
      - wrong: twice
        because: "`pay` waits a second for the bank, which is enough, so it did not retry."
    answer: ["1", one, once, 1 time, one time]
    hints:
      - <faultMenu> lists the ways to break `bank`.
      - Choose the line with `slow`, and go to the end.
      - Press <faultMenu>, <slow>, <tip>, and look at the charge in the box of `bank`.
    solution: ["fault {slow: bank, by: 500ms, for: 10s}", go end]
    done: |
      `shop` gave up after 400 ms, but `pay` and the bank continued. `once charge`
      holds, yet the customer paid for a failed order. A timeout tells you that
      you stopped waiting, not what happened.
  - say: |
      `pay` gives the bank a second, up to three times. `shop` gives `pay` 400 ms
      for all of that. A timeout must be longer than the callee may take.

      In the editor: <whatIf> `t`, type `4s`, Enter, Esc.
    task: Let `shop` wait 4 s. Select `bank` (<nextPlace> <nextPlace>), slow it (<faultMenu> <slow>), press <tip>.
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
      - Press <whatIf> `t`, type `4s`, Enter, Esc. Then <nextPlace> twice, <faultMenu>, <slow>, <tip>.
    solution: [apply, "fault {slow: bank, by: 500ms, for: 10s}", go end]
    done: >-
      Now the answer arrives while the caller is still waiting. From the bank upwards each timeout is longer
      than the one below. The rule HW303 compares them in every design, without running it.
  - say: |
      Now `web`, `shop` and `pay` each try three times, with timeouts to match.
      The bank fails every attempt, and one customer clicks once.
    task: Guess, poison `bank` (<faultMenu> <poison>), and go to the end (<tip>).
    guess: true
    begin: ["design retries.yaml", select bank]
    goal: struck(poison) and bank.attempts > 3 and ended
    ask_first: true
    ask: How many requests will the bank get?
    choices:
      - wrong: 3 requests
        because: That is one attempt of `shop`. `shop` and `web` retry as well.
      - wrong: 9 requests
        because: That is one attempt of `web`, which tries three times too.
      - right: 27 requests
    answer: ["27", twenty-seven, twenty seven, 27 requests, 27 times]
    hints:
      - In the menu of `bank`, poison makes it refuse the same request each time.
      - Each attempt of a caller starts all attempts of the next one.
      - Press <faultMenu>, <poison>, <tip>. `pay` fails 9 times, after three requests each.
    solution: ["fault {poison: bank/charge}", go end]
    done: |
      `shop` failed 3 times, `pay` 9 times, and the bank 27 times. Each level only
      retried twice, and the most requests hit the service that was already in
      trouble. One more level, and it is 81.
  - say: |
      A bank that is down for a second should not cost an order, but one level of
      retries is enough. The edit keeps `retry: 2` at `web` alone, and fits the
      timeouts to that.
    task: Apply the edit (`A`), crash `bank` (<faultMenu> <crash>), and go to the end (<tip>).
    edit: one-level.yaml
    begin: ["design retries.yaml", select bank]
    goal: metric(M9, bank) <= 4 and struck(crash, bank) and times(charge) = 1 and seen(any) = 0 and ended
    dead_end:
      when: metric(M9, bank) > 4 and struck(crash, bank) and ended
      say: It is paid, but one click can still become more than four requests. Take out another `retry`.
      way: ["fault {crash: bank}", go end]
    hints:
      - A call without `retry` is tried once.
      - Apply the edit, or keep the `retry` on another level with <editSource>. Then crash `bank`.
      - Apply the edit. Then <faultMenu>, <crash>, <tip>.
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
