# Design (b): a queue of jobs, and a counter row; the worker that takes it to zero would publish. A job that is
# delivered twice counts down twice, so zero can come while a rendition is still missing. This file models only the
# decrements, not the counter's value or the publishing. The fix is a set instead of a counter: one row for each job,
# under the job's own key.
name: jobs-and-counter
summary: Jobs, workers and a counter of what is left. A job done twice is counted twice.
channels:
  jobs: {kind: queue, lease: 10s, dlq: true, redrive: team-video}
  large_jobs: {kind: queue, lease: 10s, dlq: true, redrive: team-video}
nodes:
  studio: {kind: client, do: [{call: transcode, key: video_id, retry: 3}]}
  transcode:
    team: video
    do: [{tx: [{write: job, key: video_id}, {each: 5, do: [{send: jobs}]}, {send: large_jobs}]}]
  worker:
    team: video
    concurrency: 6
    handlers:
      jobs: [{compute: encode, takes: 3s}, {effect: rendition}, {write: countdown}]
      large_jobs: [{compute: encode, takes: 3s}, {effect: large_rendition}, {write: large_countdown}]
workflow: {start: studio, core: [transcode, worker], must_complete: true}
expect:
  once: [job, rendition, large_rendition, countdown]

scenarios:
  calm: {result: done, outcome: []}
  a-worker-is-slower-than-its-lease:
    summary: The worker hangs, and its leases expire twice. Each of the six jobs is done and counted three times.
    faults: [{pause: worker, before: rendition, for: 15s}]
    result: done
    effects: {countdown: 15, large_countdown: 3}
    outcome: [DUP]
  worker-dies-before-it-says-done:
    summary: One job is counted but not acknowledged. It is delivered again, so six jobs count down seven times.
    faults: [{crash: worker, after: countdown}]
    result: done
    effects: {countdown: 6, large_countdown: 1}
    outcome: [DUP]
  one-rendition-cannot-be-made:
    summary: The large job is parked after five attempts, so only five of the six jobs count down.
    faults: [{poison: worker/large_jobs/encode}]
    result: parked
    effects: {countdown: 5, large_countdown: 0}
    outcome: [PARKED]

allow:
  - {rule: HW202, on: worker, because: "left out to show it; a key for each job would make the counter a set"}
