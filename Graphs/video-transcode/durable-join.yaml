# Design (c): the workflow requests six renditions in parallel and journals each reply. After a crash it requests only
# those without a reply, and publishes once, after the last one. If the large rendition fails four times, the film is
# published without it, and the gap is recorded. The five small ones are retried without limit.
name: durable-join
summary: Six renditions and a durable join. It resumes after a crash, and can publish without the large rendition.
nodes:
  studio: {kind: client, do: [{call: transcode, key: video_id, retry: 3}]}
  transcode:
    team: video
    work: durable
    do:
      - {write: job, key: video_id}
      - reply: accepted
      - parallel:
          - [{each: 5, do: [{call: encoder.small, timeout: 20s}]}]
          - [{call: encoder.large, timeout: 20s, retry: 3, backoff: 50s,
              on_error: [{write: large_one_missing, key: video_id}]}]
      - {effect: published, key: video_id}
  encoder:
    team: video
    work: idempotent                    # a retry with the same id encodes again, but stores no second rendition
    concurrency: 2
    handlers:
      small: [{compute: encode, takes: 3s}, {effect: rendition}]
      large: [{compute: encode, takes: 3s}, {effect: large_rendition}]
workflow: {start: studio, core: [transcode, encoder], must_complete: true}
expect:
  once: [job, rendition, published]
  all_or_none: [[job, published]]
  rides_out: 5m

scenarios:
  calm: {result: done, outcome: []}
  the-film-is-longer:
    summary: The workflow has no time limit. It retries the calls that time out, and publishes all six renditions.
    faults: [{slow: encoder, at: 0s, by: 8s, for: 1m}]
    result: done
    effects: {rendition: 5, large_rendition: 1, published: 1}
    outcome: []
  plan-dies-halfway:
    summary: The workflow resumes with the two renditions in its journal, and requests the other four again.
    faults: [{crash: transcode, at: 5s}]
    result: done
    effects: {rendition: 5, large_rendition: 1, published: 1}
    outcome: []
  encoder-dies-after-encoding:
    summary: All six calls time out and are retried. The two finished renditions are not stored again.
    faults: [{crash: encoder, after: rendition}]
    result: done
    effects: {rendition: 5, large_rendition: 1, published: 1}
    outcome: []
  one-rendition-cannot-be-made:
    summary: After four attempts the film is published, and one row records the missing rendition, despite a crash.
    faults: [{poison: encoder/large/encode}, {crash: transcode, during: large_one_missing}]
    result: partial
    effects: {large_rendition: 0, large_one_missing: 1, published: 1}
    outcome: []
