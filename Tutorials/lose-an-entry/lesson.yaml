title: "Challenge: lose an acknowledged entry"
summary: A Kafka producer waits only for the leader. Show what that costs.
about: [challenge, kafka, acks]
minutes: 10
steps:
  - say: |
      This Kafka has three replicas, but its producer sets `acks=1`. A client
      appends two entries, and one more after each fault. <right> selects a
      machine, <faultMenu> injects a fault, <undo> takes it back, and <tip> goes
      to the end.
    task: Lose an acknowledged entry, with as few faults as you can.
    challenge: {counts: faults, par: 1, budget: 4, without: [wipe]}
    log: {protocol: kafka, set: {acks: 1}}
    goal: lost >= 1
    hints:
      - The leader acknowledges before any follower has the entry.
      - A leader that is cut off still takes appends, until the controller replaces it.
      - <tip>, then <faultMenu> on broker 1, isolate it, and <tip>.
    solution: [go end, input isolate broker 1, go end]
    done: >-
      The next leader comes from the ISR. With `acks=1`, the ISR promises nothing about an acknowledged entry.
aha: An acknowledgement is worth as many copies as it waited for.
