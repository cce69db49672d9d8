# Design (a): one function asks for six renditions side by side and waits for all. The platform kills a function at its
# time limit, wherever it is: what was encoded stays, and the rest of the handler never happens.
name: one-function
summary: Six renditions from one function. It works until a film takes longer than a function may run.
nodes:
  studio: {kind: client, do: [{call: transcode, timeout: 30s}]}
  transcode:
    kind: function
    team: video
    max_runtime: 15s
    do:
      - write: job
      - parallel:
          - [{each: 5, do: [{call: encoder.small, timeout: 20s}]}]
          - [{call: encoder.large, timeout: 20s}]
      - effect: published
  encoder:
    team: video
    concurrency: 2
    handlers:
      small: [{compute: encode, takes: 3s}, {effect: rendition}]
      large: [{compute: encode, takes: 3s}, {effect: large_rendition}]
workflow: {start: studio, core: [transcode, encoder]}
expect:
  once: [rendition, large_rendition, published]
  all_or_none: [[rendition, large_rendition, published]]

scenarios:
  calm: {result: done, outcome: []}
  the-film-is-longer:
    summary: Killed at 15 seconds. The encoder still finishes all six renditions, and nothing publishes them.
    faults: [{slow: encoder, at: 0s, by: 8s, for: 1m}]
    result: partial
    effects: {rendition: 5, large_rendition: 1, published: 0}
    outcome: [ORPHAN, PARTIAL, SAGA]
  one-rendition-cannot-be-made:
    summary: Five of six, and an error at the end. The five belong to a film that does not exist.
    faults: [{poison: encoder/large/encode}]
    result: partial
    effects: {rendition: 5, large_rendition: 0, published: 0}
    outcome: [ORPHAN, PARTIAL, SAGA]
  a-job-is-sent-twice:
    summary: Nothing deduplicates the request, and six renditions become seven.
    faults: [{duplicate: transcode -> encoder}]
    result: done
    effects: {rendition: 5, large_rendition: 2}
    outcome: [DUP]

allow:
  - {rule: HW403, because: "nothing deletes a rendition that belongs to no film"}
