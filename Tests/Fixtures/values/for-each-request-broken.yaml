# check: FAIL LOST
# Each question owes an answer, but the guard lets only a pupil's first question through, and nobody is told.
# `none` is a stated field, so the claim does not replace it.
rows:
  pupil: {by: pupil_id, states: [idle, active], initial: idle}
channels:
  questions: {kind: queue, dlq: true, redrive: tutors, dedup: forever}
nodes:
  app: {kind: client, do: [{send: questions}]}
  tutor:
    trigger: questions
    do: [{tx: [{write: pupil, from: [idle], to: active, else: [{stop: active}]}, {write: answer}]}]
expect: {once: [{answer: none}]}
