title: "Make it hold: let Headway find the fix"
summary: Guess the smallest change, then let Headway try them all.
about: [fix, remedy, key, queue, idempotency]
minutes: 8
needs: [progressable-work]
design: shop.yaml
steps:
  - say: |
      The reply of `shop` is lost, `web` retries, and the card is charged twice.
      Three colleagues have a proposal each:

        queue     put a queue between `web` and `shop`
        durable   let `shop` keep a journal
        key       give the charge and the order a key

      Guess first: only one of them holds by itself under every single fault.
    task: Go to the end of the run, and pick one of the three.
    guess: true
    begin: [run lost-reply, go start]
    goal: seen(DUP, charge) >= 1
    ask: Which one is enough by itself?
    choices:
      - wrong: "`queue`"
        because: A queue redelivers after a crash, so the charge can still be done twice.
      - wrong: "`durable`"
        because: A journal retries the step that was in progress, and `pay` charges again.
      - right: "`key`"
    answer: [key, keys, a key, idempotency key]
    hints:
      - A queue and a journal both retry after a crash.
      - A retry is only safe if the receiver deduplicates it.
      - Press <tip>, and choose `key`.
    solution: [go end]
    done: |
      A queue or a journal makes sure that the work is done at least once.
      Only the receiver can make sure that it counts once.
  - say: |
      You need not guess. <explain> tells why it went wrong, and offers the
      smallest edits that Headway has checked under every single fault.

      `a` there shows the diff of a fix, and Enter writes it to the file. The run
      `lost-reply` then starts over on the new design. On the command line,
      `headway fix` does the same.
    task: Write a fix to the file, and go to the end of the run `lost-reply`.
    begin: [run lost-reply, go end]
    goal: ended and struck(drop) and seen(DUP) = 0 and lint(HW202) = 0
    hints:
      - The fixes are listed below the steps that led to the second charge.
      - Each says how many edits it takes. Nothing is written before you confirm the diff.
      - Press <explain>, move down to the fix with 2 edits, then press `a`, Enter and <tip>.
    solution: [design keyed.yaml, run lost-reply, go end]
    done: |
      Two edits, and neither can be left out. `web` still waits for `shop` and
      `pay`: a queue would end that, and would need the same two keys.
aha: Retrying is half of reliable progress. The other half is a receiver that deduplicates.
read:
  - {explain: DUP}
  - {explain: HW202}
