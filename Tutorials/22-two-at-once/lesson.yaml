title: "Two at once: races, locks and conditional writes"
summary: A coupon is redeemed twice, and nothing has failed.
about: [race, row, lock, lease, conditional write, lost update, double click]
minutes: 10
needs: [dual-write-and-outbox]
design: shop.yaml
steps:
  - say: |
      `shop` checks whether a coupon was redeemed, and stops if it was. Otherwise
      it marks the coupon and orders the gift, in one transaction.

      A customer clicks twice. The two requests are 5 ms apart.
    task: Go to the end of the run (<tip>), and count the faults that it took.
    begin: [run double-click, go start]
    goal: seen(DUP, gift) >= 1
    ask: How many faults were injected?
    choices:
      - right: none
      - wrong: "one: a crash"
        because: The timeline has no fault. Both requests ran to their end.
      - wrong: "one: a duplicated message"
        because: The customer clicked twice, and each request arrived once.
    answer: ["0", none, zero, no fault]
    hints:
      - Watch what each request reads, and when it writes.
      - Both read `redeemed` before either has written it.
      - Press <tip>, and look for a fault in the timeline.
    solution: [go end]
    done: |
      This is a race. The second write is based on an outdated read (STALE). The
      transaction makes the mark and the gift atomic, but it does not cover the
      read before them.
  - say: |
      Now `shop` takes a lock for each coupon, so the second request waits. The
      lock has a lease of 500 ms, or one crash would block the coupon forever.

      But a lease also expires when its holder is only slow.
    task: Go to the read (<nextChange> <nextChange>), pause only `shop/1` (<faultMenu> `2`), and press <tip>.
    begin: [design locked.yaml, run double-click, go start, select shop]
    goal: seen(DUP, gift) >= 1
    hints:
      - The first request holds the lock once it has read `redeemed`.
      - Stop between its read and its write. <faultMenu> has `pause only shop/1 for 1m`.
      - At the start press <nextChange> twice, <faultMenu>, `2`, <tip>.
    solution:
      - fault: {pause: shop/1, before: validate, for: 1m}
      - go: end
    done: |
      The lease expired, the second request took the lock, and then the first woke
      up and wrote. It had no way to know that it had lost the lock.
  - say: |
      Only the database can settle this, by testing and writing atomically:

        {write: redeemed, row: coupon_id, if: unchanged,
         else: [{stop: too late}]}

      A unique index does that, and so does `UPDATE … WHERE version = ?`.
    task: Check the design with the conditional write (<check>).
    begin: [design conditional.yaml, run double-click, go start]
    goal: checked and found(DUP) = 0 and found(STALE) = 0
    hints:
      - The check tries the interleavings of reads and writes, also with each fault.
      - It needs no scenario for that.
      - Press <check>, and wait for it to finish.
    solution: [check]
    done: |
      The late write is rejected, whichever request holds the lock. The lock now
      only saves the second request some work.
aha: A check is only as good as the write that follows it. Make the two atomic.
read:
  - {explain: STALE}
  - {source: "Martin Kleppmann, How to do distributed locking, 2016", for: why a lease needs fencing}
