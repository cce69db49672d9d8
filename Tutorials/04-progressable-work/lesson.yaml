title: "Work that may be repeated: idempotency keys"
summary: One crash, three designs. The work is done twice, halfway, and finally exactly once.
about: [idempotent, retry, key, at least once, exactly once, DUP, PARTIAL]
minutes: 10
needs: [reliable-trigger]
design: billing.yaml
steps:
  - say: |
      Every order is in a queue now, and the queue redelivers it until `billing`
      acknowledges it. No order can be lost any more.

      For each of them `billing` does two things: it charges the card and sends
      the parcel. Crash it between the two. Its box marks the charge as done,
      but only in memory: after the crash, `billing` no longer knows that.
    task: Crash `billing` when it has charged, and go to the end of the run.
    begin: [run calm, go start]
    goal: struck(crash, billing) and times(charge) >= 2
    dead_end:
      when: struck(any, billing) and ended
      say: One charge only. Stop at `performs charge`, and let `billing` come back after 1s.
      way: ["fault {crash: billing}", go end]
    hints:
      - <nextNotable> goes to the next notable event. Stop at the charge.
      - Select `billing` and crash it there, for a second. Then go to the end.
      - At the start press <nextNotable> twice, <nextPlace> until `billing` is selected, <faultMenu>, <crash>, <tip>.
    solution: [select billing, until times(charge) = 1, "fault {crash: billing}", go end]
    done: |
      The parcel is on its way, and it was paid twice. The queue did its job: it
      cannot know what was done before the crash. `billing` would have to know
      that.
  - say: |
      So make it idempotent. With `work: idempotent`, every effect carries the ID
      of the message that caused it, and the receiver of the effect stores that
      ID. A second request with the same ID is deduplicated.

      In the file that is one word: `none` becomes `idempotent`.
    task: Make the work of `billing` idempotent, and crash it at the same moment.
    edit: recognised.yaml
    begin: [run calm, go start]
    goal: struck(crash, billing) and orders.delivered >= 2 and times(charge) = 1 and times(parcel) = 1
    dead_end:
      when: struck(any, billing) and ended
      say: Not yet. Apply the edit, then crash `billing` for 1s at `performs charge`.
      way: [until times(charge) = 1, "fault {crash: billing}", go end]
    hints:
      - Apply the edit first. The run then starts over.
      - Then stop at the charge, and crash `billing` for a second.
      - Apply the edit. Then <nextNotable> twice, <nextPlace> until `billing` is selected, <faultMenu>, <crash>, <tip>.
    solution: [apply, select billing, until times(charge) = 1, "fault {crash: billing}", go end]
    done: |
      Look for `detects a duplicate` in the events. The second attempt skips the
      finished step, and continues with the parcel: one charge, one parcel, 30
      seconds late.
  - say: |
      If `billing` is idempotent now, does it need redelivery at all? Let it
      acknowledge at once: `ack: after` becomes `ack: before`. The work stays
      idempotent.

      Before you look: how often will the card be charged? How many parcels?
    task: "Change `ack` to `before`, and crash `billing` when it has charged."
    guess: true
    edit: never-asked-again.yaml
    begin: [run calm, go start]
    goal: struck(crash, billing) and seen(PARTIAL) >= 1 and lint(HW202) = 0
    dead_end:
      when: struck(any, billing) and ended
      say: "Not this one. Apply the edit, then crash `billing` exactly at `performs charge`."
      way: [until times(charge) = 1, "fault {crash: billing}", go end]
    ask: The card was charged once, as promised. How many parcels will be sent?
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
      - Apply the edit. Then <nextNotable> twice, <nextPlace> until `billing` is selected, <faultMenu>, <crash>, <tip>. Count the parcels.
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
      Give the queue its `ack: after` back. One gap is left: if `shop` misses the
      queue's acknowledgement, it sends again, and that message has a new ID. Only
      the order ID is the same in both. Make it the idempotency key of the charge
      and the parcel.

      Three crashes prove little. Let the lab try every fault, at every step.
    task: "Restore `ack: after`, give both effects a key, and check the design."
    edit: with-keys.yaml
    begin: [run calm, go start]
    goal: checked and found(DUP) = 0 and found(LOST) = 0 and lint(HW102) = 0
    hints:
      - Apply the edit first. The run then starts over.
      - <check> tries all faults. Work that is done twice still lacks its key.
      - Apply the edit, press <check>, and wait for it to finish.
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
