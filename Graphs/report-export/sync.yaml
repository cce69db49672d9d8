# Design (a): the browser waits for the report. So does the gateway, whose timeout is 30 seconds.
name: sync
summary: Report export within the request. It takes a minute, the gateway waits half of one, and the user clicks again.
nodes:
  # users retry by clicking again
  browser: {kind: client, do: [{call: gateway, timeout: 35s, retry: 1}]}
  gateway: {team: platform, do: [{call: exporter, timeout: 30s}]}
  exporter:
    team: reports
    latency: 60s
    concurrency: 4
    do: [{write: report}]
workflow: {start: browser, core: [gateway, exporter]}
expect: {once: [report]}

scenarios:
  an-ordinary-export:
    summary: Without any fault, the gateway gives up, the exporter does not, and the second click starts it again.
    result: done
    effects: {report: 2}
    outcome: [DUP, ORPHAN]
  ten-users:
    summary: Twenty exports for ten reports, and no user has one.
    load: {count: 10, every: 5s}
    result: done
    effects: {report: 20}
    outcome: [DUP, ORPHAN]
  exporter-is-down:
    summary: Both clicks are refused at once, and no report is made.
    faults: [{down: exporter, at: 0s, for: 10m}]
    result: refused
    effects: {report: 0}
    outcome: []

allow:
  - {rule: HW202, on: exporter, because: "a second click is a second export, for want of a key"}
  - {rule: HW303, because: "a gateway that waits for less than the work takes is the point of this file"}
