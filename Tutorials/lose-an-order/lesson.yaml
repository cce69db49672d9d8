title: "Challenge: lose an order"
summary: A queue, a dead-letter queue and a key. One fault still loses an order. Find it.
about: [challenge, acknowledgement, LOST]
minutes: 5
design: lose-an-order.yaml
steps:
  - say: |
      This team is proud of its design: a replicated queue, a dead-letter queue
      and a key on the parcel. Show them an order that is accepted and never
      packed. <faultMenu> injects a fault into the selection, <tip> goes to the
      end of the run, and <undo> takes a fault back.
    task: Lose an order, with as few faults as you can.
    challenge: {counts: faults, par: 1, budget: 3, without: [wipe, poison]}
    goal: seen(LOST) >= 1
    hints:
      - The last row of the map says who has the order at each step.
      - Look for a step at which it is only in memory, and no longer in the queue.
      - Step until `packer` has acknowledged, select it, then <faultMenu>, <crash>, <tip>.
    solution: ["fault {crash: packer, at: 1s}", go end]
    done: >-
      `packer` acknowledges before it works. From then on, its memory has the only copy.
aha: A queue protects work only until it is acknowledged.
