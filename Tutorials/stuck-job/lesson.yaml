title: "Challenge: the stuck job"
summary: A worker claims a job and dies. The job says "drawing" forever.
about: [challenge, status column, sweep]
minutes: 10
design: stuck-job.yaml
steps:
  - say: |
      A worker claims a job in its table, draws a map, and marks the job done.
      After each deploy, a few jobs stay in `drawing`. Your team will not run a
      workflow engine for this. Each job has a `map_id`.
    task: Every job ends as `done`, with exactly one sheet.
    challenge: {counts: edits, par: 2, budget: 16, without: [durable, engine]}
    hints:
      - The queue does deliver the job again. What does the second attempt do?
      - Let it take over a claimed job, or let a sweep release old claims. Then the sheet can repeat.
      - "Claim `from: [queued, drawing]`, and give `sheet` the key `map_id`."
    solution: [design solved.yaml, check]
    done: >-
      A claim must be able to end without its owner. Once it can, the work behind it has to be safe to repeat.
aha: A claim that never expires turns at least once into at most once.
