title: "Work that may be repeated: idempotency keys"
summary: One crash, three designs. The work is done twice, halfway, and finally exactly once.
about: [idempotent, retry, key, at least once, exactly once, DUP, PARTIAL]
minutes: 10
needs: [reliable-trigger]
design: billing.yaml
steps:
  - say: |
      The queue redelivers every order until `billing` acknowledges it.

      `billing` charges the card and sends the parcel. Crash it between the two.
      Its box marks the charge as done, but `billing` knows that only in memory.
    task: Go to the charge (<nextNotable> <nextNotable>), crash `billing` (<faultMenu> <crash>), and go to the end (<tip>).
    begin: [run calm, go start, select billing]
    goal: struck(crash, billing) and times(charge) >= 2
    dead_end:
      when: struck(any, billing) and ended
      say: One charge only. Stop at `performs charge`, and let `billing` come back after 1s.
      way: ["fault {crash: billing}", go end]
    hints:
      - <nextNotable> goes to the next notable event. Stop at the charge.
      - Crash `billing` there, for a second. Then go to the end.
      - At the start press <nextNotable> twice, <faultMenu>, <crash>, <tip>.
    solution: [select billing, until times(charge) = 1, "fault {crash: billing}", go end]
    done: |
      The parcel is on its way, and it was paid twice. The queue did its job: it
      cannot know what was done before the crash. `billing` would have to know
      that.
  - say: |
      With `work: idempotent`, every effect carries the ID of its request, and the
      receiver ignores an ID that it has seen.
    task: Apply the edit (`A`), and crash `billing` as before (<nextNotable> <nextNotable> <faultMenu> <crash> <tip>).
    edit: recognised.yaml
    begin: [run calm, go start, select billing]
    goal: struck(crash, billing) and orders.delivered >= 2 and times(charge) = 1 and times(parcel) = 1
    dead_end:
      when: struck(any, billing) and ended
      say: Apply the edit first, then crash `billing` for 1s at `performs charge`.
      way: [until times(charge) = 1, "fault {crash: billing}", go end]
    hints:
      - Apply the edit first. The run then starts over.
      - Then stop at the charge, and crash `billing` for a second.
      - Apply the edit. Then <nextNotable> twice, <faultMenu>, <crash>, <tip>.
    solution: [apply, select billing, until times(charge) = 1, "fault {crash: billing}", go end]
    done: |
      The second attempt `detects a duplicate` at the charge, and continues with
      the parcel: one charge, one parcel, 30 seconds late.
  - say: |
      Does idempotent work need redelivery at all? Let `billing` acknowledge at
      once, and crash it after the charge.
    task: Guess, apply the edit (`A`), and crash `billing` (<nextNotable> <nextNotable> <faultMenu> <crash> <tip>).
    guess: true
    edit: never-asked-again.yaml
    begin: [run calm, go start, select billing]
    goal: struck(crash, billing) and seen(PARTIAL) >= 1 and lint(HW202) = 0
    dead_end:
      when: struck(any, billing) and ended
      say: "Not this one. Apply the edit, then crash `billing` exactly at `performs charge`."
      way: [until times(charge) = 1, "fault {crash: billing}", go end]
    ask_first: true
    ask: How many parcels will be sent?
    choices:
      - right: no parcel
      - wrong: one parcel
        because: Something would have to run `billing` again, and the queue has already deleted the message.
      - wrong: two parcels
        because: "`billing` crashed before its first parcel, and there is no second attempt."
    answer: ["0", none, zero, no, not one, nothing, no parcel, no parcels]
    hints:
      - Apply the edit first. The run then starts over.
      - Then it is the same crash at the same moment.
      - Apply the edit. Then <nextNotable> twice, <faultMenu>, <crash>, <tip>. Count the parcels.
    solution:
      - apply
      - select billing
      - until times(charge) = 1
      - "fault {crash: billing}"
      - go end
    done: |
      Paid, and never sent. `billing` is safe to retry, but nothing retries it.
      Idempotency alone does not finish the work.
  - say: |
      One gap is left: if `shop` sends again, the copy has a new ID. Only a key,
      such as the order ID, is the same in both.

      Let the lab repair the design. After a check, `1` opens the story of the
      first problem, and <left> and <right> move through it. <open> shows the same
      run with a fix, and <open> again writes that.
    task: Until none is left, check (<check>), open a problem (`1`), fix it (<open> <open>).
    edit: with-keys.yaml
    begin: [run calm, go start, select billing]
    goal: checked and found(DUP) = 0 and found(LOST) = 0 and lint(HW102) = 0
    hints:
      - The first story shows that `billing` acknowledges before its work.
      - <check> tries all faults. Work that is done twice still lacks its key.
      - Press <check>, `1`, <open>, <open> for each problem, or apply the edit with `A`. Then press <check>.
    solution: [apply, check]
    done: |
      More than sixty ways to break it, and always one charge and one parcel, or
      an order in the dead-letter queue, where an operator sees it. It took two
      things: a queue that redelivers, and a key that deduplicates.
aha: A retry alone does the work twice. A key alone leaves it half done. You need both.
read:
  - {explain: idempotent}
  - {explain: HW202}
  - {explain: HW207}
  - {explain: HW211}
  - {source: "Pat Helland, Idempotence Is Not a Medical Condition, 2012", for: why messages come twice and what to do about it}
