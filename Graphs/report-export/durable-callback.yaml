# Design (c): a workflow requests the report, waits for a callback, and notifies the user. There is no polling.
name: durable-callback
summary: Report export as a durable run with a callback. After a timeout it cancels and tells the user.
channels:
  exports: {kind: queue, lease: 3m, max_deliveries: 5, dlq: true, redrive: reports}
nodes:
  browser: {kind: client, do: [{call: reports, key: report_id, retry: 3}, {call: reports, key: report_id, retry: 3}]}
  reports:
    team: reports
    work: durable
    do:
      - {write: requested, key: report_id, undo: {write: withdrawn, key: report_id}}
      - reply: accepted                 # the second click finds the run of the first one
      - {send: exports, reply_to: exported}
      # While it waits, the run costs only a row in the journal.
      - wait: exported
        timeout: 30m
        else: [{effect: apology, key: report_id}, {fail: no report in time}]
      - {effect: link, key: report_id}
  exporter:
    team: reports
    trigger: exports
    latency: 60s
    concurrency: 4
    do: [{write: report, key: report_id}]
workflow: {start: browser, core: [reports, exporter], must_complete: true}
expect:
  once: [requested, report, link]
  all_or_none: [[requested, report, link]]
  exclusive: [[link, apology]]
  rides_out: 5m

scenarios:
  the-user-clicks-twice: {result: done, effects: {report: 1, link: 1}, outcome: []}
  reports-dies-while-it-waits:
    summary: The run resumes from its journal, and receives the callback.
    faults: [{crash: reports, at: 30s}]
    result: done
    effects: {report: 1, link: 1}
    outcome: []
  exporter-dies-after-its-work:
    summary: >-
      The report exists, but the callback was not sent. The second delivery works for another minute, skips the write,
      and sends the callback.
    faults: [{crash: exporter, after: work}]
    result: done
    effects: {report: 1, link: 1}
    outcome: []
  reports-dies-while-it-mails-the-link:
    summary: The link has a key where the mails are sent, so the replay sends no second one.
    faults: [{crash: reports, during: link}]
    result: done
    effects: {link: 1}
    outcome: []
  a-report-that-cannot-be-made:
    summary: After half an hour the workflow cancels the request and tells the user once, even if it crashes then.
    faults: [{poison: exporter/report}, {crash: reports, during: apology}]
    result: parked
    effects: {apology: 1, withdrawn: 1, report: 0}
    outcome: [PARKED]                   # a redrive would still produce the cancelled report, as below
  exporter-is-down-for-an-hour:
    summary: Cancelled, but produced half an hour later. A caller that stops waiting must also undo its request.
    faults: [{down: exporter, at: 0s, for: 1h}]
    result: partial
    effects: {withdrawn: 1, report: 1, link: 0}
    outcome: [ORPHAN, SAGA]
