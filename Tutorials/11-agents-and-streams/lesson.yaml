title: Agents and streams
summary: An agent that changes its mind after a crash, and a job that never does.
about: [AI agent, LLM, tools, replay, checkpoint, exactly once, stream processing, flink]
minutes: 12
needs: [orchestrate-durably]
design: agent.yaml
steps:
  - say: |
      An agent answers complaints. A model decides: money back, a new parcel, or a
      voucher. Its tools do it, each with a key, so none of them acts twice.

      This customer has just got a voucher. The model is writing the letter about
      it, which takes three seconds.

      Let the agent die now. The complaint is still in its queue, so nothing is
      lost. Read in the events what the second run decides.
    task: Crash `agent` now, and go to the end of the run.
    begin: [run calm, until times(voucher) = 1]
    goal: struck(crash, agent) and seen(DIVERGE) and ended
    ask: What does this customer get besides the voucher?
    answer: [new parcel, parcel, new_parcel, replacement, replace, second parcel]
    hints:
      - Select `agent`, then look at the ways to break it.
      - "<nextPlace> to `agent`, <faultMenu> and the crash, then <tip>. The events name what each tool does."
      - "<nextPlace> until `agent`, <faultMenu>, <crash>, <tip>. Read the line with `does` after the second `decides`."
    solution: ["fault {crash: agent}", go end]
    done: >-
      A queue brings the same complaint again, but the model does not give the same answer again. The keys did not
      help: the second plan does not repeat the first one, it contradicts it.
  - say: |
      The decision was in the memory of the agent, and a crash empties it. It has
      to be written down before anything follows from it.

      One more line in the file does that: `work: durable`, below `kind: agent`.
      Then make the same test. A good moment for the crash is while the letter is
      being written.
    task: Make `agent` durable. Then crash it after its decision; go to the end.
    begin: ["design agent.yaml", select agent]
    goal: lint(HW504) = 0 and struck(crash, agent) and seen(any) = 0 and times(email) = 1 and ended
    hints:
      - "<editSource> opens the file at `agent`. The new line begins below the `k` of `kind`."
      - After the edit, <nextNotable> goes from effect to effect. Stop at the tool, crash `agent`, and look at the end.
      - "<editSource>, add `work: durable`, save, leave. <nextNotable> twice, <nextPlace> until `agent`, <faultMenu>, <crash>, <tip>."
    solution: ["design durable-agent.yaml", until times(voucher) = 1, "fault {crash: agent}", go end]
    done: >-
      The second run read the decision in the journal and did not ask the model again. It went on where the first run
      had stopped, and only the letter was written twice.
  - say: |
      Stream jobs have worked like this for a long time. `detector` counts the
      payments of each card. Every 10 s it saves its counts and its place in the
      topic together: a checkpoint. After a crash it goes back there, and both
      are right again.

      But this job also sends an SMS to the owner of the card. The first one has
      just gone out, and the checkpoint is still to come.
    task: Crash `detector` now, and go to the end of the run.
    begin: ["design stream.yaml", until times(sms) = 1]
    goal: struck(crash, detector) and seen(DUP, sms) and ended
    ask: How many SMS does the owner get for this one payment?
    answer: ["2", two, 2 SMS, two SMS, twice]
    hints:
      - It is the same crash as before, on another node.
      - "<nextPlace> to `detector`, <faultMenu> and the crash, then <tip>. The inspector counts its effects."
      - "<nextPlace> until `detector`, <faultMenu>, <crash>, <tip>. Read the line `effects` in the inspector."
    solution: ["fault {crash: detector}", go end]
    done: >-
      The count went back with the checkpoint and was made again, so it is right. An SMS does not go back. What a job
      does to the outside is no part of its checkpoint.
  - say: |
      So let the job only say what it has found, and let somebody else act on it.
      A record that the job publishes is part of the checkpoint. Write

        - publish: warnings

      in the place of `- effect: sms`, and add a node with a key below the job:

        phone: {trigger: warnings, do: [{effect: sms, key: payment_id}]}

      Then crash `detector` before its first checkpoint, as before.
    task: Move the SMS out of the job. Then crash `detector`, and go to the end.
    begin: ["design stream.yaml", select detector]
    goal: lint(HW503) = 0 and struck(crash, detector) and times(sms) = 1 and seen(DUP) = 0 and ended
    dead_end:
      when: lint(HW503) > 0 and struck(crash, detector) and ended
      say: The job still sends the SMS itself. Change the file first, then crash it.
      way: ["fault {crash: detector}", go end]
    hints:
      - "<editSource> opens the file at `detector`. One line changes, and one is new."
      - "`phone` stands as far to the right as `detector`. After the edit, go to step 20 and crash `detector` there."
      - "<editSource>, change both lines, save, leave. <goToStep> `20`, <nextPlace> until `detector`, <faultMenu>, <crash>, <tip>."
    solution: ["design stream-and-phone.yaml", step 20, "fault {crash: detector}", go end]
    done: >-
      What must be exact is inside the checkpoint, what must not be repeated has a key behind a topic. It is the same
      cure as for the agent: first write down what was decided, then act.
aha: Stream jobs have always remembered what they decided. Agents need it more, because they decide differently each time.
read:
  - {explain: HW504}
  - {explain: HW503}
  - {explain: DIVERGE}
  - {explain: flink}
  - {source: "Paris Carbone et al., State Management in Apache Flink, 2017", for: how a checkpoint of a running job is taken}
