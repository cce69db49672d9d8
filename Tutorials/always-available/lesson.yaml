title: "Challenge: always available"
summary: This Kafka waits for all in-sync replicas, and never stops. Lose an entry anyway.
about: [challenge, kafka, ISR, unclean election]
minutes: 15
steps:
  - say: |
      This producer sets `acks=all`. To stay available, the operators have set
      `min_isr=1`, and let any replica lead. A client appends one entry after each
      fault. Healing a fault is free. <right> selects a machine, <faultMenu>
      injects a fault, <undo> takes it back, and <tip> goes to the end.
    task: Lose an acknowledged entry, with as few faults as you can.
    challenge: {counts: faults, par: 3, budget: 6, without: [wipe]}
    log: {protocol: kafka, set: {min_isr: 1, unclean_election: on}}
    goal: lost >= 1
    hints:
      - "`acks=all` waits for the ISR. How small can the ISR become?"
      - Let the leader acknowledge an entry alone. Then let another broker lead.
      - Isolate brokers 2 and 3, <tip>, crash broker 1 for good, heal broker 2, and <tip>.
    solution:
      - go end
      - input isolate broker 2
      - go end
      - input isolate broker 3
      - go end
      - fault: {crash: kafka/log/1, restart: never}
      - step
      - heal kafka/log/2
      - go end
    done: >-
      The leader alone was the whole ISR. With `min_isr=2` it would have refused the entry, and without unclean
      elections the log would have waited for it.
aha: A log that never stops can lose what it has acknowledged.
