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

scenarios:
  the-user-clicks-twice: {outcome: []}
  exporter-dies-in-the-middle:
    summary: Half a minute of work is lost, and no request. The queue delivers it again when the lease ends.
    faults: [{crash: exporter, before: report}]
    outcome: []
  exporter-is-down-for-five-minutes:
    summary: The browser polls and is told "not yet". No connection is held open.
    faults: [{down: exporter, at: 0s, for: 5m}]
    outcome: []
  the-answer-gets-lost:
    summary: It is unknown whether the request was accepted. A retry with the same key is harmless.
    faults: [{drop: api -> browser}]
    outcome: []
  a-report-that-cannot-be-made:
    summary: Dead-lettered after five attempts. The browser polls forever, unless the status shows that.
    faults: [{poison: exporter/report}]
    outcome: [PARKED, SAGA]
