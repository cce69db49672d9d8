title: "Two planes: Kafka's in-sync replicas"
summary: The control plane chooses the leader, and the data plane does not wait for it.
about: [kafka, isr, elr, controller, control plane, data plane, in-sync replicas, leader election]
minutes: 12
needs: [one-log-many-copies]
design: two-planes.yaml
steps:
  - say: |
      Kafka needs no majority. A record is committed once every replica in the
      in-sync set (ISR) has it. The high watermark then moves past the record.

      So one slow replica blocks every commit, until it is taken out of the set.
      Broker 3 hangs from the first second on. The second order comes at 5 s.
    task: Go on with <nextNotable> until `shop-2` is acknowledged, and watch the clock.
    view: log
    begin: [run a-follower-hangs, go start, select orders, show log]
    goal: times(orders) >= 2
    ask: The order came at 5 s. How long does `shop` wait for the answer?
    choices:
      - wrong: no time at all
        because: Broker 3 is still in the set, so the commit waits for it.
      - right: about 5 seconds
      - wrong: a minute
        because: Broker 3 hangs that long, but it is taken out of the set much earlier.
    answer: ["5", "5s", 5 s, 5 seconds, "4.8", "4.775", five, five seconds, about 5, about 5 seconds]
    hints:
      - <nextNotable> goes from one decision to the next. Watch the controller change the ISR.
      - The clock is `t=` in the top row.
      - Press <nextNotable> until `shop-2` is acknowledged, at 9.8 s.
    solution: [until times(orders) = 2]
    done: >-
      The high watermark stood still until broker 3's session ran out, 9 s after its last heartbeat. The ISR is now
      brokers 1 and 2, so the third order does not wait.
  - say: |
      What removes a broker from the set, and chooses the leader? The controller.
      It keeps the list, and it never sees a record.

      Here the controller is down for 30 seconds. Without another fault, that has
      no effect: the leader and its followers carry on. So crash the leader as
      well.
    task: Crash broker 1 with <faultMenu> <crash>. Follow the election with <nextNotable>, then press <tip>.
    view: log
    begin: [run the-controller-is-away, go start, select orders, "until times(orders) = 2"]
    goal: struck(crash, orders/log/1) and ended
    ask: What has to come back before any broker can lead?
    choices:
      - wrong: broker 1
        because: It is back after a second, and still no broker leads.
      - right: the controller
      - wrong: "`shop`"
        because: "`shop` never crashed, and a client does not choose the leader."
    answer: [controller, orders/log/4, log/4, "4", the controller]
    hints:
      - Two brokers are healthy and have every record. Look at what they wait for.
      - Broker 1 is selected, and <faultMenu> lists its faults. Then follow the controller with <nextNotable>.
      - Press <faultMenu> <crash>, then <tip>. The controller restarts at 31 s, and broker 2 leads at 40 s.
    solution: ["fault {crash: orders/log/1}", go end]
    done: >-
      Broker 1 was down for 1 s, and no broker led for 35 s: 26 without a controller, and 9 until broker 1's old
      session ran out. The third order backed off until 73 s. A control plane that is down costs nothing, until you
      need a decision.
  - say: |
      Now its decisions. All three brokers store one order, and it was
      acknowledged to `shop`. Broker 3 crashes, then broker 2 hangs, each for a
      minute. Broker 1 is the last one in the set, and then it loses its disk.

      It comes back first, and empty. This design runs Kafka 3.5, which lets the
      last broker in the set lead (`protocol_version: v3_5`).
    task: Go to the end of the run with <tip>, and see what becomes of the order.
    view: log
    begin:
      - design last-standing.yaml
      - run the-last-one-loses-its-disk
      - go start
      - select orders
      - until struck(crash, orders/log/1) = 1
    goal: seen(LOST) >= 1 and ended
    ask: Which broker leads in the end?
    choices:
      - right: broker 1
      - wrong: broker 2
        because: It has the order, but it left the set before broker 1 did.
      - wrong: broker 3
        because: It has the order, but it was the first to leave the set.
    answer: ["1", broker 1, orders/log/1, log/1, the first]
    hints:
      - Two disks still have the order. Look at what happens to them.
      - <nextNotable> stops at the election, and at each truncation.
      - Press <tip>. Broker 1 leads, and brokers 2 and 3 truncate their logs to match its empty one.
    solution: [go end]
    done: >-
      Two healthy copies were deleted to agree with an empty leader. No broker did anything wrong. They followed
      the controller's choice.
  - say: |
      The controller could have known better. When the second broker dropped out,
      too few were left to move the high watermark. So that broker cannot lack a
      confirmed record. Kafka 4 remembers it as an eligible leader replica
      (ELR), and drops from that list any replica that crashed or has a new
      disk.
    task: Take `weaken` out of the design, and go to the end of the run with <tip>.
    view: log
    edit: eligible.yaml
    goal: seen(LOST) = 0 and ended and struck(crash, orders/log/1) and struck(crash, orders/log/3)
    hints:
      - Without `weaken` you get Kafka 4. Apply the edit.
      - The same scenario runs on the new design. <nextNotable> shows which broker stays eligible.
      - Apply the edit, then press <tip>.
    solution: [apply, go end]
    done: >-
      The empty broker had to wait for a replica with the data. That is 17 more seconds without a leader, and no
      order lost. Had broker 2 crashed too, no replica would be eligible. Kafka then elects the last known
      leader, whatever its log holds. If that one has a new disk, an operator has to decide.
aha: The data plane keeps your records. The control plane decides whose copy is the truth.
read:
  - {explain: ISR}
  - {explain: ELR}
  - {explain: kafka}
  - {source: "KIP-966: Eligible Leader Replicas, Apache Kafka, 2023", for: "the last replica standing, and the fix"}
