title: "Agents and streams: replay and checkpoints"
summary: An agent that changes its mind after a crash, and a job that never does.
about: [AI agent, LLM, tools, replay, checkpoint, exactly once, stream processing, flink]
minutes: 12
needs: [orchestrate-durably]
design: agent.yaml
steps:
  - say: |
      An agent answers complaints. A model decides: money back, a new parcel, or
      an `excuse` with a voucher. Each of its tools has an idempotency key, so
      none of them acts twice.

      This customer has just got a voucher. The model is writing the letter about
      it, which takes three seconds.

      The complaint is still in its queue, so a crash starts a second run.
    task: Crash `agent` now (<faultMenu> <crash>), and go to the end (<tip>).
    begin: [run calm, until times(voucher) = 1, select agent]
    goal: struck(crash, agent) and seen(DIVERGE) and ended
    ask: What does this customer get besides the voucher?
    choices:
      - wrong: nothing
        because: The second run asks the model again, and it decides differently.
      - wrong: a second voucher
        because: The voucher has a key, so it cannot be sent twice.
      - right: a new parcel
    answer: [new parcel, parcel, new_parcel, replacement, replace, second parcel]
    hints:
      - The second run asks the model again.
      - "<faultMenu> and the crash, then <tip>. The events name what each tool does."
      - "<faultMenu>, <crash>, <tip>. Read the line with `performs` after the second `decides`."
    solution: ["fault {crash: agent}", go end]
    done: >-
      The queue redelivers the same complaint, but the model does not give the same answer again. The keys did
      not help: the second plan does not repeat the first one, it contradicts it.
  - say: |
      The decision was in the memory of the agent, and a crash erases that. It has
      to be persisted before the agent acts on it.

      One more line in the file does that: `work: durable`, below `kind: agent`.
      Then repeat the test.
    task: Apply the edit. Go to the voucher (<nextNotable>), crash `agent` (<faultMenu> <crash>), then <tip>.
    edit: durable-agent.yaml
    begin: ["design agent.yaml", select agent]
    goal: lint(HW504) = 0 and struck(crash, agent) and seen(any) = 0 and times(email) = 1 and ended
    hints:
      - Apply the edit first. The run then starts over.
      - <nextNotable> goes from effect to effect. Stop at the tool, crash `agent`, and look at the end.
      - Apply the edit. Then <nextNotable> twice, <faultMenu>, <crash>, <tip>.
    solution: [apply, until times(voucher) = 1, "fault {crash: agent}", go end]
    done: >-
      The second run read the decision in the journal and did not ask the model again. It resumed where the
      first run had stopped, and the voucher's key prevented a second voucher.
  - say: |
      Stream jobs have worked like this for a long time. `detector` counts the
      payments of each card. Every 10 s it saves its counts and its offset in the
      topic together: a checkpoint. After a crash it restores the checkpoint, and
      the two are consistent again.

      But this job also sends an SMS to the owner of the card. The first one has
      just gone out, and the checkpoint is still to come.
    task: Crash `detector` now (<faultMenu> <crash>), and go to the end (<tip>).
    begin: ["design stream.yaml", until times(sms) = 1, select detector]
    goal: struck(crash, detector) and seen(DUP, sms) and ended
    ask: How many SMS does the owner get for this one payment?
    choices:
      - wrong: one SMS
        because: The job restarts from its checkpoint, and processes the payment again.
      - right: two SMS
      - wrong: no SMS
        because: The first one was sent before the crash, and cannot be rolled back.
    answer: ["2", two, 2 SMS, two SMS, twice]
    hints:
      - It is the same crash as before, on another node.
      - "<faultMenu> and the crash, then <tip>."
      - "<faultMenu>, <crash>, <tip>. Read `sms` in the box of `detector`."
    solution: ["fault {crash: detector}", go end]
    done: >-
      The count was rolled back to the checkpoint and recomputed, so it is right. An SMS cannot be rolled back.
      A job's external effects are not part of its checkpoint.
  - say: |
      So let the job only publish what it has found, and let another node act on
      it, with a key. A record that the job publishes is part of the checkpoint.

      At step 20, the first checkpoint is still to come.
    task: Apply the edit. Go to step 20 (<goToStep>), crash `detector` (<faultMenu> <crash>), then <tip>.
    edit: stream-and-phone.yaml
    begin: ["design stream.yaml", select detector]
    goal: lint(HW503) = 0 and struck(crash, detector) and times(sms) = 1 and seen(DUP) = 0 and ended
    dead_end:
      when: lint(HW503) > 0 and struck(crash, detector) and ended
      say: The job still sends the SMS itself. Apply the edit first, then crash it.
      way: ["fault {crash: detector}", go end]
    hints:
      - Apply the edit first. The run then starts over.
      - After the edit, go to step 20 and crash `detector` there.
      - Apply the edit. Then <goToStep> `20`, Enter, <faultMenu>, <crash>, <tip>.
    solution: [apply, step 20, "fault {crash: detector}", go end]
    done: >-
      State that must be exact is in the checkpoint. Effects that must not repeat are behind a topic, with a
      key. It is the same fix as for the agent: first persist the decision, then act.
aha: Stream jobs have always persisted their decisions. Agents need it more, because they decide differently each time.
read:
  - {explain: HW504}
  - {explain: HW503}
  - {explain: DIVERGE}
  - {explain: flink}
  - {source: "Paris Carbone et al., State Management in Apache Flink, 2017", for: how a checkpoint of a running job is taken}
