# Design (b): accept the request (202), and let the browser poll. A queue does the rest.
name: request-and-poll
summary: Report export behind a queue. The answer to a click takes milliseconds, and the same click twice is one report.
channels:
  exports: {kind: queue, lease: 3m, max_deliveries: 5, dlq: true, redrive: reports}     # longer than an export takes
nodes:
  browser:
    kind: client
    do:
      # The key is made when the page is, not when the button is pressed: both clicks carry the same one.
      - {call: api.request, key: report_id, retry: 3}
      - {call: api.request, key: report_id, retry: 3}
      - wait: 90s                       # the poll; the browser chooses its interval
      - {call: api.status, retry: 3}
  api:
    team: reports
    handlers:
      request: [{tx: [{write: requested}, {send: exports}]}]
      status: [{read: report}]
  exporter:
    team: reports
    trigger: exports
    latency: 60s
    concurrency: 4
    do: [{write: report, key: report_id}]
workflow: {start: browser, core: [api, exporter], must_complete: true}
expect:
  once: [requested, report]
  all_or_none: [[requested, report]]
  rides_out: 5m

scenarios:
  the-user-clicks-twice: {result: done, effects: {requested: 1, report: 1}, outcome: []}
  exporter-dies-in-the-middle:
    summary: Half a minute of work is lost, and no request. The queue delivers it again when the lease ends.
    faults: [{crash: exporter, at: 30s}]
    result: done
    effects: {report: 1}
    outcome: []
  exporter-is-down-for-five-minutes:
    summary: The request waits in the queue. The poll comes before the report, which is written after six minutes.
    faults: [{down: exporter, at: 0s, for: 5m}]
    result: done
    effects: {report: 1}
    outcome: []
  the-answer-gets-lost:
    summary: It is unknown whether the request was accepted. A retry with the same key is harmless.
    faults: [{drop: api -> browser}]
    result: done
    effects: {requested: 1, report: 1}
    outcome: []
  a-report-that-cannot-be-made:
    summary: Dead-lettered after five attempts. Nothing tells the browser, whose request was accepted.
    faults: [{poison: exporter/report}]
    result: parked
    effects: {requested: 1, report: 0}
    outcome: [PARKED, SAGA]
